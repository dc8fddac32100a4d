package io.carillon.api.cli;

import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.ParentCommand;

/** The short form of {@code client list}. */
@Command(
        name = "ls",
        description = "Lists clients, like client list. In filters, * matches any characters.")
final class ListClientsCommand implements Runnable {
    @ParentCommand Carillonctl ctl;
    @Mixin Listing listing = new Listing();
    @Mixin ClientFilter filter = new ClientFilter();

    @Override
    public void run() {
        ClientCommand.list(ctl, listing, filter);
    }
}
