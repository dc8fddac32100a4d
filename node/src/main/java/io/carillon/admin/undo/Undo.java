package io.carillon.admin.undo;

import com.google.protobuf.ByteString;
import com.google.rpc.Code;
import io.carillon.api.Refused;
import io.carillon.api.access.Audit;
import io.carillon.api.server.Reply;
import io.carillon.api.v1.UndoChangeRequest;
import io.carillon.api.v1.UndoChangeResponse;
import io.carillon.metadata.MetadataRow;
import io.grpc.Context;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** One call of UndoChange: restrictions first, then users page by page, then grants. */
final class Undo {
    /** Sections that every node has in memory, and that affect many clients. */
    private static final List<JournalSection> SHARED =
            List.of(
                    JournalSection.ACCESS,
                    JournalSection.BANS,
                    JournalSection.ACL,
                    JournalSection.GROUPS);

    private interface Writer {
        void write(List<Edit> edits) throws Refused;
    }

    private final UndoJournal journal;
    private final UserBindings bindings;
    private final Map<JournalSection, Resource> resources;
    private final UndoChangeRequest request;
    private final @Nullable Selector only;
    private final LaterChanges later;
    private final UndoReport report = new UndoReport();

    Undo(
            UndoJournal journal,
            Map<JournalSection, Resource> resources,
            UserBindings bindings,
            UndoChangeRequest request)
            throws Refused {
        this.journal = journal;
        this.bindings = bindings;
        this.resources = resources;
        this.request = request;
        later = new LaterChanges(journal, request);
        only = request.hasOnly() ? Selector.parse(request.getOnly()) : null;
    }

    UndoChangeResponse run() throws Refused {
        Recording recording =
                Recording.complete(("undo " + request.getId() + " " + request.getOnly()).strip());
        List<Edit> grants = new ArrayList<>();
        for (JournalSection section : SHARED) {
            revert(section, edits -> restrict(edits, grants));
        }
        revertUsers();
        revert(JournalSection.TOKENS, edits -> restrict(edits, grants));
        for (Edit grant : grants.reversed()) {
            write(List.of(grant));
        }
        for (JournalSection section :
                List.of(
                        JournalSection.LIMITS,
                        JournalSection.SINKS,
                        JournalSection.BRIDGES,
                        JournalSection.WORK_QUEUES,
                        JournalSection.STREAMS,
                        JournalSection.OWNERS)) {
            revert(section, this::write);
        }
        return report.build().setId(request.getId()).setUndoId(recording.id()).build();
    }

    private void revertUsers() throws Refused {
        List<MetadataRow> orphaned = new ArrayList<>();
        // Revert the stored row first: without it, a disabled user of the password file would be
        // enabled.
        revert(
                JournalSection.USERS,
                edits -> {
                    write(edits);
                    orphaned.addAll(bindings.of(deletedBy(edits)));
                });
        revert(JournalSection.PASSWORD_FILE, this::write);
        if (only != null && only.section() == JournalSection.USERS) {
            restoreBindingsOfUsers();
        } else {
            revert(JournalSection.CERTIFICATES, this::write);
        }
        // Last, because some may have returned to their previous users.
        if (!request.getDryRun()) {
            bindings.remove(orphaned);
        }
    }

    private static List<String> deletedBy(List<Edit> edits) {
        return edits.stream().filter(edit -> edit.after().isEmpty()).map(Edit::name).toList();
    }

    private void restoreBindingsOfUsers() throws Refused {
        String after = "";
        do {
            UndoJournal.Page page =
                    journal.edits(request.getId(), JournalSection.CERTIFICATES, "", after);
            List<Edit> removed = new ArrayList<>();
            for (Edit edit : page.edits()) {
                if (edit.after().isEmpty()
                        && later.undoesDeletionOf(edit.before().toStringUtf8())) {
                    removed.add(edit);
                }
            }
            write(plan(resource(JournalSection.CERTIFICATES), removed));
            after = page.next();
        } while (!after.isEmpty());
    }

    private void restrict(List<Edit> edits, List<Edit> grants) throws Refused {
        List<Edit> restrictions = new ArrayList<>();
        for (Edit edit : edits) {
            ByteString between = resource(edit.section()).restricted(edit);
            restrictions.add(edit.with(edit.before(), between));
            grants.add(edit.with(between, edit.after()));
        }
        write(restrictions);
    }

    private void revert(JournalSection section, Writer writer) throws Refused {
        String prefix = "";
        if (only != null) {
            if (section != JournalSection.OWNERS && !only.sections().contains(section)) {
                return;
            }
            prefix =
                    section == JournalSection.OWNERS
                            ? only.section().entry(only.name())
                            : only.name();
            if (!only.name().isEmpty()) {
                writer.write(
                        plan(
                                resource(section),
                                journal.find(request.getId(), section, prefix).stream().toList()));
                return;
            }
        }
        String after = "";
        do {
            UndoJournal.Page page = journal.edits(request.getId(), section, prefix, after);
            writer.write(plan(resource(section), page.edits()));
            after = page.next();
        } while (!after.isEmpty());
    }

    private List<Edit> plan(Resource resource, List<Edit> recorded) throws Refused {
        Iterator<ByteString> values =
                resource.read(recorded.stream().map(Edit::name).toList()).iterator();
        boolean labels = resource.section() == JournalSection.OWNERS;
        List<Edit> edits = new ArrayList<>();
        for (Edit edit : recorded) {
            ByteString current = values.next();
            if (current.equals(edit.before())) {
                continue;
            }
            if (resource.parent(edit).filter(report::mayHaveSkipped).isPresent()) {
                if (!labels) {
                    report.skip(edit, "its user was not restored");
                }
                continue;
            }
            Edit undo =
                    edit.with(
                            current,
                            resource.revert(
                                    new Reversal(
                                            edit,
                                            current,
                                            request.getOldSecrets(),
                                            later,
                                            reason -> report.skip(edit, reason))));
            if (undo.changes()) {
                edits.add(undo);
                if (!labels) {
                    report.add(resource, undo);
                }
            }
        }
        return edits;
    }

    private void write(List<Edit> planned) throws Refused {
        if (Context.current().isCancelled()) {
            throw new Refused(Code.CANCELLED, "the undo was interrupted; repeat it");
        }
        List<Edit> edits = planned.stream().filter(Edit::changes).toList();
        if (!request.getDryRun() && !edits.isEmpty()) {
            resource(edits.getFirst().section()).write(edits);
            Audit.changed(
                    Reply.caller(), "UndoChange", edits.stream().map(Edit::toString).toList());
        }
    }

    private Resource resource(JournalSection section) {
        return Objects.requireNonNull(resources.get(section));
    }
}
