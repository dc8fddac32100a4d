/**
 * Clients that prove who they are to a running node, over real TLS, each way as the manual of this
 * module configures it.
 */
package io.carillon.login;
