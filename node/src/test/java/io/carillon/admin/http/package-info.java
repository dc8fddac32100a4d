/** The admin API as JSON over HTTP, and the console. */
package io.carillon.admin.http;
