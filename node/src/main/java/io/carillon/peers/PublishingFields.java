package io.carillon.peers;

import io.carillon.bytes.FieldReader;
import io.carillon.bytes.FieldWriter;
import io.carillon.cluster.ShardId;
import io.carillon.mqtt.packet.QoS;
import io.carillon.peers.PeerMessage.Part;
import io.carillon.peers.PeerMessage.Publishing;
import io.carillon.record.MessageFields;
import io.carillon.record.Principal;
import io.carillon.record.PublishSequence;
import io.carillon.shard.api.Publication;
import io.carillon.shard.api.ShardMessage.Purpose;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Publications between nodes. */
final class PublishingFields {
    private static final int RETAIN = 4;
    private static final int ORIGIN = 16;
    private static final int PRINCIPAL = 32;

    private static final int MATCHING = 1;
    private static final int MEMBER = 2;
    private static final int RETAINING = 3;
    private static final int AGAIN = 8;

    private PublishingFields() {}

    static void put(FieldWriter out, Publishing publishing) {
        Publication publication = publishing.publication();
        PublishSequence sequence = publication.sequence();
        Principal principal = publication.principal();
        out.putNumber(publishing.receipt())
                .putByte(
                        publication.qos().level()
                                | (publication.retain() ? RETAIN : 0)
                                | (sequence == null ? 0 : ORIGIN)
                                | (principal == null ? 0 : PRINCIPAL))
                .putOptionalText(publication.publisherId());
        if (principal != null) {
            principal.putTo(out);
        }
        if (sequence != null) {
            out.putNumber(sequence.session())
                    .putNumber(sequence.number())
                    .putFlag(sequence.repeat());
        }
        if (needsAttachment(sequence, publication.retain())) {
            out.putNumber(publication.attachment());
        }
        out.putNumber(publishing.parts().size());
        if (!publishing.parts().isEmpty()) {
            out.putNumber(publishing.sender());
            publishing.parts().forEach(part -> put(out, part));
        }
        MessageFields.put(out, publication.message(), null);
    }

    static Publishing get(FieldReader in) {
        long receipt = in.getNumber();
        int flags = in.getByte();
        String publisherId = in.getOptionalText();
        Principal principal = (flags & PRINCIPAL) == 0 ? null : Principal.from(in);
        PublishSequence sequence =
                (flags & ORIGIN) == 0
                        ? null
                        : new PublishSequence(in.getNumber(), in.getNumber(), in.getFlag());
        boolean attached = needsAttachment(sequence, (flags & RETAIN) != 0);
        long attachment = attached ? in.getNumber() : 0;
        int partCount = in.getCount();
        long sender = partCount == 0 ? 0 : in.getNumber();
        List<Part> parts = new ArrayList<>(partCount);
        for (int i = 0; i < partCount; i++) {
            parts.add(getPart(in));
        }
        return new Publishing(
                receipt,
                sender,
                publication(in, flags, publisherId, attachment, sequence, principal),
                parts);
    }

    /** What has no number, or no other one than that of its way, goes by the connection. */
    private static boolean needsAttachment(@Nullable PublishSequence sequence, boolean retain) {
        return retain || sequence == null;
    }

    private static Publication publication(
            FieldReader in,
            int flags,
            @Nullable String publisherId,
            long attachment,
            @Nullable PublishSequence sequence,
            @Nullable Principal principal) {
        return new Publication(
                MessageFields.get(in, null),
                QoS.of(flags & 3),
                (flags & RETAIN) != 0,
                publisherId,
                attachment,
                sequence,
                principal);
    }

    private static void put(FieldWriter out, Part part) {
        int again = part.again() ? AGAIN : 0;
        switch (part.purpose()) {
            case Purpose.Matching _ -> out.putByte(MATCHING | again);
            case Purpose.Member(String filter, long start) ->
                    out.putByte(MEMBER | again).putText(filter).putNumber(start);
            case Purpose.Retaining _ -> out.putByte(RETAINING | again);
        }
        out.putNumber(part.shard() + 1).putNumber(part.number());
        if (part.number() != 0) {
            out.putNumber(part.number() - part.first());
        }
    }

    private static Part getPart(FieldReader in) {
        int flags = in.getByte();
        Purpose purpose =
                switch (flags & ~AGAIN) {
                    case MATCHING -> new Purpose.Matching();
                    case MEMBER -> new Purpose.Member(in.getText(), in.getNumber());
                    case RETAINING -> new Purpose.Retaining();
                    default -> throw new IllegalArgumentException("a purpose of " + flags);
                };
        int shard = in.getInt(0, ShardId.NUMBER_MAX + 1) - 1;
        if (shard == Part.TRANSIENTS && purpose instanceof Purpose.Retaining) {
            throw new IllegalArgumentException("only shards retain");
        }
        long number = in.getNumber(0, Long.MAX_VALUE);
        long first = number == 0 ? 0 : number - in.getNumber(0, number);
        return new Part(shard, purpose, number, first, (flags & AGAIN) != 0);
    }
}
