package io.carillon.admin.connector;

import io.carillon.admin.reply.Await;
import io.carillon.api.Refused;
import io.carillon.api.between.ConnectorQueues;
import io.carillon.api.between.ConnectorStep;
import io.carillon.config.node.WorkQueueConfig;
import io.carillon.connector.Definition;
import io.carillon.connector.Definitions;
import io.carillon.shard.Shards;
import io.carillon.shard.SinkQueues;
import io.carillon.shard.api.WorkQueueSpec;
import java.util.List;

/** This node's part in a change of a work queue. Only the queue's leader has one. Calls block. */
public record WorkQueueSteps(Definitions<WorkQueueConfig> definitions, Shards shards) {
    ConnectorQueues run(ConnectorStep step) throws Refused {
        Definition<WorkQueueConfig> defined = definitions.all().get(step.getName());
        ConnectorQueues.Builder found =
                ConnectorQueues.newBuilder()
                        .setReadOnly(defined != null && defined.isReadOnly())
                        .setRevision(defined == null ? 0 : defined.revision());
        List<String> ids = WorkQueueSpec.clientIds(step.getName(), shards::number);
        String queueId = ids.getLast();
        if (!Await.answer(new SinkQueues(shards).leads(queueId))) {
            return found.build();
        }
        if (step.getAction() == ConnectorStep.Action.DELETE_QUEUES) {
            ConnectorSteps.requireApplied(
                    shards.adminCommit(queueId, leader -> leader.workQueues().delete(ids)));
        } else if (step.getAction() == ConnectorStep.Action.AWAIT && defined != null) {
            WorkQueueSpec spec = WorkQueueSpec.of(defined.config(), shards::number);
            ConnectorSteps.requireApplied(
                    shards.admin(queueId, leader -> leader.workQueues().apply(spec))
                            .thenCompose(applied -> applied));
        }
        Await.answer(shards.admin(queueId, leader -> leader.workQueues().backlog(ids)))
                .ifPresent(messages -> found.setParallel(1).setMessages(messages));
        return found.setQueues(1).build();
    }
}
