/** Work queues under the manual's workers: deployments, failures and scaling. */
@NullMarked
package io.carillon.workbench;

import org.jspecify.annotations.NullMarked;
