package io.carillon.admin;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.rpc.Code;
import io.carillon.admin.client.ClientAnswers;
import io.carillon.admin.importer.ImportAnswers;
import io.carillon.admin.message.MessageAnswers;
import io.carillon.admin.user.UserAnswers;
import io.carillon.api.Refused;
import io.carillon.api.between.Carried;
import io.carillon.api.between.NodeAnswer;
import io.carillon.api.between.NodeQuestion;
import io.carillon.api.between.Refusal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Answers for this node. Calls may block: on virtual threads only. */
public final class Answers {
    private static final Logger LOG = LoggerFactory.getLogger("io.carillon.admin");

    private final NodeFacts facts;
    private final ClusterAdmin steering;
    private final Maintenance maintenance;
    private final ClientAnswers clients;
    private final MessageAnswers messages;
    private final Diagnosis diagnosis;
    private final UserAnswers users;
    private final AccessRules accessRules;
    private final BanAnswers bans;
    private final BridgeAnswers bridges;
    private final SinkAnswers sinks;
    private final ImportAnswers imports;

    public Answers(
            NodeFacts facts,
            ClusterAdmin steering,
            Maintenance maintenance,
            ClientAnswers clients,
            MessageAnswers messages,
            Diagnosis diagnosis,
            UserAnswers users,
            AccessRules accessRules,
            BanAnswers bans,
            BridgeAnswers bridges,
            SinkAnswers sinks,
            ImportAnswers imports) {
        this.facts = facts;
        this.steering = steering;
        this.maintenance = maintenance;
        this.clients = clients;
        this.messages = messages;
        this.diagnosis = diagnosis;
        this.users = users;
        this.accessRules = accessRules;
        this.bans = bans;
        this.bridges = bridges;
        this.sinks = sinks;
        this.imports = imports;
    }

    /** Answers another node. */
    byte[] answer(byte[] question) {
        try {
            return answer(NodeQuestion.parseFrom(question)).toByteArray();
        } catch (InvalidProtocolBufferException e) {
            return refusal(Code.INVALID_ARGUMENT, String.valueOf(e.getMessage())).toByteArray();
        }
    }

    /** Answers a question; a {@link Refusal} if it can't. */
    NodeAnswer answer(NodeQuestion question) {
        try {
            return find(question);
        } catch (Refused e) {
            return refusal(e.code(), e.getMessage());
        } catch (RuntimeException e) {
            LOG.error("a question of the admin API failed: {}", question.getQuestionCase(), e);
            return refusal(Code.INTERNAL, "an error, which the node's log describes: " + e);
        }
    }

    private NodeAnswer find(NodeQuestion question) throws Refused {
        NodeAnswer.Builder answer = NodeAnswer.newBuilder();
        return switch (question.getQuestionCase()) {
            case DESCRIBE_NODE -> answer.setNodeDescription(facts.describe(steering)).build();
            case DESCRIBE_SHARDS -> answer.setShardsDescription(steering.shards()).build();
            case DRAIN_NODE ->
                    done(() -> steering.drain(question.getDrainNode().getClientsPerSecond()));
            case RESUME_NODE -> done(steering::resume);
            case MOVE_LEADER -> done(() -> steering.moveLeader(question.getMoveLeader()));
            case RETIRE_NODE -> done(() -> steering.retire(question.getRetireNode().getUndo()));
            case REMOVE_NODE -> done(() -> steering.remove(question.getRemoveNode().getNode()));
            case FIND_CLIENTS ->
                    answer.setClientIds(clients.find(question.getFindClients())).build();
            case DESCRIBE_CLIENTS ->
                    answer.setClientParts(clients.describe(question.getDescribeClients())).build();
            case DISCONNECT_CLIENT ->
                    answer.setDisconnected(clients.disconnect(question.getDisconnectClient()))
                            .build();
            case DELETE_SESSION ->
                    answer.setSessionDeleted(clients.delete(question.getDeleteSession())).build();
            case GIVE_SESSION -> done(() -> clients.give(question.getGiveSession()));
            case LIST_QUEUE -> answer.setQueue(clients.list(question.getListQueue())).build();
            case PURGE_QUEUE ->
                    answer.setQueuePurged(clients.purge(question.getPurgeQueue())).build();
            case FIND_LARGEST_QUEUES ->
                    answer.setLargestQueues(clients.find(question.getFindLargestQueues())).build();
            case FIND_SUBSCRIPTIONS ->
                    answer.setSubscriptions(messages.find(question.getFindSubscriptions())).build();
            case LIST_RETAINED ->
                    answer.setRetained(messages.list(question.getListRetained())).build();
            case READ_RETAINED ->
                    answer.setRetainedSlice(messages.read(question.getReadRetained())).build();
            case PUBLISH -> answer.setPublished(messages.publish(question.getPublish())).build();
            case PUBLISH_BATCH ->
                    answer.setPublishedBatch(messages.publish(question.getPublishBatch())).build();
            case FOLLOW_MESSAGE ->
                    answer.setMessagePath(diagnosis.follow(question.getFollowMessage())).build();
            case READ_TRACE -> answer.setTraced(diagnosis.read(question.getReadTrace())).build();
            case MEASURE_TRAFFIC ->
                    answer.setTraffic(diagnosis.measure(question.getMeasureTraffic())).build();
            case GET_HISTORY -> answer.setHistory(diagnosis.history().history()).build();
            case LIST_DISCONNECTS ->
                    answer.setDisconnects(
                                    diagnosis
                                            .explainer()
                                            .disconnects(
                                                    question.getListDisconnects().getClientId()))
                            .build();
            case GET_CLIENT_LIMITS -> answer.setClientLimits(clients.limits()).build();
            case GET_CONFIGURATION -> answer.setConfiguration(maintenance.describe()).build();
            case LIST_LOG_LEVELS -> answer.setLogLevels(maintenance.logLevels()).build();
            case SET_LOG_LEVEL ->
                    done(() -> maintenance.setLogLevel(question.getSetLogLevel().getLevel()));
            case RELOAD_CERTIFICATES ->
                    answer.setReloadedCertificates(maintenance.reloadCertificates()).build();
            case MAKE_BACKUP ->
                    answer.setBackupProgress(maintenance.backup(question.getMakeBackup())).build();
            case LIST_BACKUPS -> answer.setBackups(maintenance.listBackups()).build();
            case HASH_PASSWORD ->
                    answer.setPasswordHashes(users.hash(question.getHashPassword())).build();
            case FIND_USERS -> answer.setUsers(users.find(question.getFindUsers())).build();
            case SET_USER -> done(() -> users.set(question.getSetUser()));
            case RELOAD_USERS -> answer.setReloadedUsers(users.reload()).build();
            case RELOAD_ACL -> answer.setReloadedAcl(accessRules.reload()).build();
            case CHECK_ACL ->
                    answer.setAclRuling(accessRules.check(question.getCheckAcl())).build();
            case LIST_BANS -> answer.setBans(bans.list(question.getListBans())).build();
            case TAKE_BAN -> done(() -> bans.take(question.getTakeBan()));
            case LIST_BRIDGES -> answer.setBridges(bridges.list()).build();
            case LIST_SINKS -> answer.setSinks(sinks.list()).build();
            case PAUSE_SINK ->
                    answer.setSinkQueues(sinks.pause(question.getPauseSink().getName(), true))
                            .build();
            case RESUME_SINK ->
                    answer.setSinkQueues(sinks.pause(question.getResumeSink().getName(), false))
                            .build();
            case TEST_SINK -> answer.setSinkTested(sinks.test(question.getTestSink())).build();
            case GET_SINK_SCHEMA ->
                    answer.setSinkSchema(sinks.schema(question.getGetSinkSchema().getName()))
                            .build();
            case READ_DEAD_LETTERS ->
                    answer.setDeadLetters(sinks.deadLetters().read(question.getReadDeadLetters()))
                            .build();
            case REPLAY_DEAD_LETTERS ->
                    answer.setDeadLetters(
                                    sinks.deadLetters().replay(question.getReplayDeadLetters()))
                            .build();
            case PURGE_DEAD_LETTERS ->
                    answer.setDeadLetters(sinks.deadLetters().purge(question.getPurgeDeadLetters()))
                            .build();
            case SKIP_SINK_MESSAGES ->
                    answer.setSinkMessagesSkipped(
                                    sinks.deadLetters().skip(question.getSkipSinkMessages()))
                            .build();
            case IMPORT_STATE ->
                    answer.setImported(imports.store(question.getImportState())).build();
            case QUESTION_NOT_SET ->
                    throw new Refused(
                            Code.UNIMPLEMENTED,
                            "this node's release does not know the question; upgrade it");
        };
    }

    /** Something that there is nothing to say about once it is done. */
    private interface Deed {
        void run() throws Refused;
    }

    private static NodeAnswer done(Deed deed) throws Refused {
        deed.run();
        return NodeAnswer.newBuilder().setCarried(Carried.getDefaultInstance()).build();
    }

    private static NodeAnswer refusal(Code code, String message) {
        return NodeAnswer.newBuilder()
                .setRefusal(Refusal.newBuilder().setCode(code.getNumber()).setMessage(message))
                .build();
    }
}
