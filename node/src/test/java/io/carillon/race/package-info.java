/** Model checking of the classes that threads share. */
package io.carillon.race;
