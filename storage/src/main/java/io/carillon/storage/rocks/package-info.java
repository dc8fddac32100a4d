/** The RocksDB store. Only this package imports RocksDB. Use it only on platform threads. */
@NullMarked
package io.carillon.storage.rocks;

import org.jspecify.annotations.NullMarked;
