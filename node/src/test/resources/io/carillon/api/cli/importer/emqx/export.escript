#!/usr/bin/env escript
%% Writes export.tar.gz as EMQX 5 lays one out, by Erlang's own Mnesia and tar (Debian: erlang-mnesia).
%% The records follow EMQX's sources; no EMQX was involved. Each password is the user's name and "-secret".
main(_) ->
    mnesia:start(),
    Message = fun(Topic, Payload, Properties) ->
        Headers = #{properties => Properties, peerhost => {127, 0, 0, 1}, owner => self(),
                    ref => make_ref(), load => 0.5, hook => fun lists:sum/1},
        {message, <<1:128>>, 1, <<"c">>, #{retain => true}, Headers, Topic, Payload, 1700000000000, #{}}
    end,
    Tables = [
        table(emqx_authn_mnesia, [
            user('mqtt:global', <<"ann">>, false), user('mqtt:global', <<"root">>, true),
            user('stomp:global', <<"gateway">>, false)]),
        table(emqx_acl, [
            {emqx_acl, {1, <<"ann">>}, [
                {deny, publish, <<"plant/keys">>},
                {allow, {publish, [{qos, [0, 1]}, {retain, false}]}, <<"plant/#">>},
                {allow, {subscribe, [{qos, [0, 1, 2]}]}, <<"plant/+/up">>}]},
            {emqx_acl, {2, <<"pump">>}, [{allow, all, {eq, <<"pump/state">>}}]},
            {emqx_acl, 0, [{allow, publish, <<"devices/${username}/#">>}]}]),
        table(emqx_retainer_message, [
            {emqx_retainer_message, [<<"emqx">>, <<"a">>],
             Message(<<"emqx/a">>, [<<"o">>, $n], #{
                 'Content-Type' => <<"text/plain">>, 'Correlation-Data' => <<0, 255>>,
                 'User-Property' => [{<<"k">>, <<"v">>}]}),
             4102444800000},
            {emqx_retainer_message, [<<"emqx">>, <<"large">>],
             Message(<<"emqx/large">>, binary:copy(<<"x">>, 70000), #{}), 0}]),
        table(emqx_banned, [
            {emqx_banned, {clientid, <<"flood">>}, <<"admin">>, <<"loops">>, 1700000000, 4102444800},
            {emqx_banned, {username, <<"gone">>}, <<"admin">>, <<>>, 1600000000, 1600000060},
            {emqx_banned, {peerhost, {192, 0, 2, 7}}, <<"admin">>, <<>>, 1700000000, infinity}]),
        table(emqx_banned_rules, [
            {emqx_banned_rules, {peerhost_net, {{198, 51, 100, 0}, {198, 51, 100, 255}, 24}},
             <<"admin">>, <<>>, 1700000000, infinity},
            {emqx_banned_rules, {clientid_re, {element(2, re:compile("^x")), <<"^x">>}},
             <<"admin">>, <<>>, 1700000000, infinity}]),
        table(emqx_app, [{emqx_app, <<"key">>, <<"secret">>}])],
    Config = <<"authentication = [
  {
    backend = built_in_database
    mechanism = password_based
    password_hash_algorithm {name = sha256, salt_position = suffix}
  }
]
authorization {
  no_match = allow
  sources = [
    {type = built_in_database},
    {
      type = file
      rules = \"\"\"~
        %% 100% a comment.
        {allow, {ipaddr, \"127.0.0.1\"}, all, [\"$SYS/#\", \"#\"]}.
        {allow, {user, \"ben\"}, subscribe, [\"news/#\", {eq, \"#\"}]}.
        {deny, all}.~\"\"\"
    }
  ]
}
rule_engine {}
">>,
    Files = [{"META.hocon", <<"edition = ce\nversion = \"5.8.0\"\n">>}, {"cluster.hocon", Config} | Tables],
    ok = erl_tar:create("export.tar.gz", [{"emqx-export/" ++ N, B} || {N, B} <- Files], [compressed]).

user(Group, Name, Super) ->
    Salt = <<"0123456789abcdef0123456789abcdef">>,
    Hash = os:cmd(io_lib:format("printf %s ~s-secret~s | sha256sum", [Name, Salt])),
    {emqx_authn_mnesia, {Group, Name}, list_to_binary(string:slice(Hash, 0, 64)), Salt, Super}.

table(Name, Records) ->
    Fields = lists:sublist([a, b, c, d, e], tuple_size(hd(Records)) - 1),
    {atomic, ok} = mnesia:create_table(Name, [{attributes, Fields}, {type, ordered_set}]),
    lists:foreach(fun mnesia:dirty_write/1, Records),
    {ok, _, _} = mnesia:activate_checkpoint([{name, Name}, {min, [Name]}, {ram_overrides_dump, true}]),
    ok = mnesia:backup_checkpoint(Name, "table.tmp"),
    {ok, Backup} = file:read_file("table.tmp"),
    ok = file:delete("table.tmp"),
    {"mnesia/" ++ atom_to_list(Name), Backup}.
