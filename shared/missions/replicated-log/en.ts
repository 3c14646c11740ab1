import { formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json, NodeId } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { RaftRole } from '../kit/raft.ts'
import type { MissionFactText } from '../kit/view.ts'
import { asCommand, invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import { english as positions } from './positions/en.ts'
import { lastNewIndex } from './protocol.ts'
import type {
  Command,
  EntryId,
  ReplicatedLogFactTypes,
  Message,
  Mistake,
  Operation,
  ReplicatedLogTypes,
  Reply,
} from './state.ts'

const formatRange = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`

const formatEntryCount = (length: number): string => `${length} ${length === 1 ? 'entry' : 'entries'}`

/** Describes a log by its last entry, which is what voters compare. */
const formatLog = ({ index, term }: EntryId): string =>
  index === 0 ? 'empty' : `${formatEntryCount(index)}, last term ${term}`

const formatCommand = (command: Command): string =>
  command === null ? 'a no-op' : command.kind === 'write' ? `put ${command.key}=${command.value}` : `get ${command.key}`

const lesson: Lesson = {
  brief:
    'All nodes must keep the same list of commands: the log. One node leads, and the others copy its entries. Once most nodes have an entry, the leader makes it permanent: it commits it. Never lose a committed entry.',
  ruleCard: {
    title: 'Raft’s log rules',
    rules: [
      { strong: 'Reject or deny', rest: 'any message from a term below yours.' },
      { strong: 'Accept entries', rest: 'if you have the previous entry, with the same term. Otherwise reject.' },
      { strong: 'Truncate at a conflict, and only then:', rest: 'same index, different term.' },
      {
        strong: 'Vote once per term,',
        rest: 'for a log at least as up to date as yours: compare last terms, then lengths.',
      },
      { strong: 'Commit', rest: 'an entry of your current term once a majority (a quorum) has it.' },
    ],
  },
  runbook: [
    { atMs: 0, cue: 'The logs are empty. The first leader appends a no-op, and then one entry for each request.' },
    {
      atMs: 28_000,
      cue: 'Drop some of the leader’s messages.',
      faultType: 'loss',
      question: 'Your log ends at entry 3, and entry 5 arrives. What do you do?',
      answers: ['Accept it as entry 4', 'Accept it and leave a gap', 'Reject it', 'Start an election'],
    },
    {
      atMs: 64_000,
      cue: 'Partition the leader into a minority. It keeps appending entries.',
      faultType: 'partition',
      question: 'The other side elects a leader. What happens to the old leader’s new entries?',
      answers: ['They are merged in', 'They are truncated', 'They are committed later', 'They move to the end'],
    },
    { atMs: 118_000, cue: 'The partition has healed. Look at the minority’s logs: which nodes lose entries?' },
    {
      atMs: 140_000,
      cue: 'Reorder messages. A delayed AppendEntries must not shorten a log: the leader has counted the later entries.',
      faultType: 'reorder',
    },
    {
      atMs: 175_000,
      cue: 'Isolate one follower. It will return with a high term and a short log.',
      faultType: 'partition',
      question:
        'The returning node requests your vote in a new term, in which you have not voted. What decides whether you grant it?',
      answers: [
        'Nothing: the highest term wins',
        'Its last log entry',
        'Only the length of its log',
        'How long it was away',
      ],
    },
    {
      atMs: 234_000,
      cue: 'Cause a power failure on all nodes.',
      faultType: 'power-cut',
      question: 'Every node forgets its commit index. Are any committed entries lost?',
      answers: ['Yes, all are', 'Only the last one', 'No, the next leader has them'],
    },
  ],
  questions: [
    {
      question: 'Entries were truncated in this round. If all nodes followed Raft, what had their clients been told?',
      facts: 'cut-off',
      answers: ['That the request succeeded', 'That the request failed', 'Nothing yet'],
    },
    {
      question:
        'One log has 9 entries and last term 3. Another has 8 entries and last term 4. Which is more up to date?',
      facts: 'leader-completeness',
      answers: ['The one with 9 entries', 'The one with last term 4', 'Neither'],
    },
    {
      question: 'You lead term 4. A majority has an entry of term 2. When is it committed?',
      facts: 'no-lost-commit',
      answers: ['Now', 'With a later entry of term 4', 'When the leader of term 2 says so', 'Never'],
    },
    {
      question: 'A read changes nothing. Why did it go through the log?',
      facts: 'linearizable',
      answers: [
        'To count the reads',
        'The leader may have been replaced',
        'To make it faster',
        'Followers need the value',
      ],
    },
  ],
  glossary: {
    log: 'An ordered list of commands. Nodes that apply the same log reach the same state.',
    entry: 'One command in the log, with the term of the leader that appended it.',
    index: 'The position of an entry in the log, starting at 1.',
    term: 'A numbered period that starts with an election and has at most one leader.',
    leader: 'The node that won the election of a term. It appends requests and replicates them to the followers.',
    follower: 'A node that accepts entries from the leader and votes in elections.',
    candidate: 'A node that has started an election and is requesting votes.',
    majority: 'More than half of all nodes. Any two majorities have a node in common.',
    RequestVote: 'A candidate’s request for a vote. It carries the index and term of the candidate’s last entry.',
    AppendEntries:
      'The leader’s message with new entries, the index and term of the previous entry, and its commit index.',
    heartbeat: 'An AppendEntries without entries. It tells a follower that the leader is alive.',
    'election timeout': 'How long a node waits without hearing from a leader before it starts an election.',
    replica: 'One node’s copy of an entry or of the log.',
    persist: 'To write to disk, so that the data survives a power failure.',
    truncate: 'To delete an entry and all later ones. A follower does so when an entry conflicts with the leader’s.',
    committed: 'Permanent: every later leader will have this entry.',
    'commit index': 'The highest index that a node knows to be committed.',
    'state machine':
      'The state to which committed commands are applied, in log order. Here it is the values of x and y.',
    'consistency check': 'A follower accepts entries only if it has the previous entry, with the same term.',
    'no-op': 'The empty entry that a new leader appends. Committing it also commits all earlier entries.',
    nextIndex: 'The index of the next entry that the leader will send to a follower. A rejection lowers it.',
    matchIndex: 'The highest index that the leader knows a follower to have. The leader commits by counting these.',
    linearizable:
      'What clients can rely on here: each request seems to take effect at one instant between its start and its answer.',
    ReadIndex:
      'A read without a log entry: the leader confirms with a majority that it still leads. A lease also works, but relies on clocks (Raft, section 8).',
    Raft: 'A consensus algorithm in which an elected leader replicates its log to the other nodes.',
  },
}

const view = {
  peerRole: {
    leader: (term: number): string => `leads term ${term}`,
    candidate: (term: number): string => `candidate, term ${term}`,
    follower: (term: number): string => `in term ${term}`,
  },
  badge: (role: RaftRole, length: number): string => `${role}, ${formatEntryCount(length)}`,
  statePanel: { term: 'Term', entries: 'Entries', commitIndex: 'Commit index' },
  requestVote: (node: string, term: number): string => `${node} asks for your vote in term ${term}`,
  voteGranted: (node: string): string => `${node} votes for you`,
  voteDenied: (node: string): string => `${node} denies you its vote`,
  heartbeat: (node: string): string => `${node} sends a heartbeat`,
  appendEntries: (node: string, first: number, last: number, term: number): string =>
    `${node} sends ${formatRange(first, last)} of term ${term}`,
  appendAccepted: (node: string, matchIndex: number): string => `${node} has your log up to entry ${matchIndex}`,
  appendRejected: (node: string, index: number, term: number): string =>
    `${node}, in term ${term}, rejects the entries after ${index}`,
  command: formatCommand,
  reply: ({ operation, value, index }: Reply): string =>
    `${formatCommand(operation)}: ${operation.kind === 'write' ? 'ok' : (value ?? 0)}, ${index === null ? 'no entry' : `entry ${index}`}`,
}

const buttons = {
  grant: 'Grant',
  deny: 'Deny',
  warnStaleTerm: (term: number): string => `Term ${term} is over. Press again to do it anyway.`,
  warnSecondVote: (node: string, term: number): string =>
    `You voted for ${node} in term ${term}. Press again to vote twice.`,
  startElection: 'Start an election',
  warnLeaderAlive: (node: string): string => `You heard ${node} not long ago. Press again to start an election anyway.`,
  requestAgain: 'Ask again',
  setTiming: 'Set the timers',
  timeoutField: 'Minimum election timeout',
  heartbeatField: 'Heartbeat interval',
  timingTradeoff: { timeoutMinMs: 'shorter: more elections', heartbeatIntervalMs: 'shorter: more messages' },
  accept: 'Accept',
  reject: 'Reject',
  truncate: 'Truncate and accept',
  warnNoPrevEntry: ({ index, term }: EntryId): string =>
    `You have no entry ${index} of term ${term}. Press again to accept anyway.`,
  warnConflict: (index: number): string => `Your entry ${index} conflicts. Press again to keep it and acknowledge.`,
  lead: 'Lead',
  warnNoMajority: (votes: number, majority: number): string =>
    `You have ${votes} of ${majority} votes. Press again to lead anyway.`,
  append: 'Append',
  heartbeat: 'Send heartbeat',
  catchUp: 'Send missing entries',
  indexField: 'Entry',
  commit: 'Commit',
  warnTooFewReplicas: (index: number, replicas: number, nodes: number): string =>
    `Entry ${index} is on only ${replicas} of ${nodes}, as far as you know. Press again to commit.`,
  apply: 'Apply',
  reply: 'Answer',
  warnNotApplied: 'This request is not committed and applied. Press again to answer anyway.',
  redirect: 'Redirect',
}

function formatMessage(message: Message): string {
  switch (message.kind) {
    case 'request-vote':
      return `a RequestVote for term ${message.term} (candidate’s log: ${formatLog(message.lastLog)})`
    case 'vote':
      return `${message.granted ? 'a vote' : 'a vote denial'} in term ${message.term}`
    case 'append-entries':
      return message.commands.length === 0
        ? `a heartbeat for term ${message.term}, after index ${message.prevLog.index}`
        : `an AppendEntries for term ${message.term}, with ${formatRange(message.prevLog.index + 1, lastNewIndex(message))} of term ${message.entriesTerm}`
    case 'append-accepted':
      return `an acknowledgement up to index ${message.matchIndex}`
    case 'append-rejected':
      return `a rejection of the AppendEntries after index ${message.prevLogIndex}`
  }
}

const actionPhrases = {
  'start-election': 'starts an election',
  'resend-request-vote': 'resends RequestVote',
  'grant-vote': 'grants its vote',
  'deny-vote': 'denies its vote',
  heartbeat: 'sends AppendEntries to all peers',
  accept: 'accepts the AppendEntries without truncating its log',
  'truncate-and-accept': 'accepts the AppendEntries and truncates any other entries from there on',
  reject: 'rejects the AppendEntries',
  'catch-up': 'sends the follower its missing entries',
  append: 'appends the request to its log',
  reply: 'answers the client',
}

const quote = (command: Command): string => (command === null ? formatCommand(command) : `“${formatCommand(command)}”`)

const evidence = {
  storedNothing: (node: NodeId): string => `${node}’s log on disk is empty.`,
  storedLog: (node: NodeId, { index, term }: EntryId): string =>
    `${node}’s log on disk ends with entry ${index} of term ${term}.`,
  storedTooFew: (node: NodeId, length: number, index: number): string =>
    `${node}’s log on disk ends at entry ${length}, without entry ${index}.`,
  storedOtherTerm: (node: NodeId, { index, term }: EntryId, expectedTerm: number): string =>
    `${node}’s log on disk has an entry of term ${term} at index ${index}, not the one of term ${expectedTerm}.`,
  storedEntry: (node: NodeId, { index, term }: EntryId, command: Command, previousTerm: number): string =>
    `${node}’s log on disk has ${quote(command)} as entry ${index} of term ${term}${index === 1 ? '' : `, after an entry of term ${previousTerm}`}.`,
  appliedEntry: (node: NodeId, index: number, command: Command): string =>
    `${node} applies ${quote(command)} as entry ${index}.`,
}

const facts: MissionFactText<ReplicatedLogFactTypes> & typeof evidence = {
  ...evidence,
  acted(node, action) {
    switch (action.kind) {
      case 'become-leader':
        return `${node} becomes the leader of term ${action.term} and appends a no-op.`
      case 'commit':
        return `${node} commits its log up to entry ${action.index} of term ${action.entryTerm}.`
      case 'apply':
        return action.commands.length === 0
          ? `${node} has nothing to apply.`
          : `${node} applies ${formatRange(action.lastApplied + 1, action.lastApplied + action.commands.length)}.`
      case 'redirect':
        return `${node} redirects the client to ${action.to}.`
      case 'set-timing':
        return `${node} sets its minimum election timeout to ${formatSecondsWithUnit(action.timeoutMinMs)} and its heartbeat interval to ${formatSecondsWithUnit(action.heartbeatIntervalMs)}.`
      default:
        return `${node} ${actionPhrases[action.kind]}.`
    }
  },
  sent: (from, to, message) => `${from} sends ${to} ${formatMessage(message)}.`,
  delivered: (to, from, message) => `${to} receives from ${from} ${formatMessage(message)}.`,
  timerFired: (node, timer) =>
    timer === 'commit'
      ? `${node} learns that a majority has uncommitted entries of its log.`
      : timer === 'apply'
        ? `${node} has committed entries to apply.`
        : null,
}

function wrongMove(node: NodeId, mistake: Mistake): string {
  switch (mistake.code) {
    case 'stale-vote':
      return `${node} voted for ${mistake.from} in term ${mistake.messageTerm}, although it was already in term ${mistake.term}.`
    case 'second-vote':
      return `${node} voted for ${mistake.from} in term ${mistake.term}, although it had already voted for ${mistake.votedFor}.`
    case 'outdated-candidate':
      return `${node} voted for ${mistake.from}, whose log (${formatLog(mistake.candidateLast)}) was less up to date than its own (${formatLog(mistake.last)}).`
    case 'too-few-votes':
      return `${node} became the leader of term ${mistake.term} with ${mistake.votes} of the ${mistake.majority} votes that it needed.`
    case 'stale-append':
      return `${node} accepted ${mistake.from}’s AppendEntries from term ${mistake.messageTerm}, although it was already in term ${mistake.term}.`
    case 'no-previous-entry':
      return `${node} accepted ${mistake.from}’s AppendEntries, although it lacked the previous entry, ${mistake.prevLog.index} of term ${mistake.prevLog.term}.`
    case 'kept-conflict':
      return `${node} acknowledged ${mistake.from}’s entry ${mistake.entry.index} of term ${mistake.entriesTerm}, but kept its own entry of term ${mistake.entry.term} at that index.`
    case 'needless-truncation':
      return `${node} truncated its ${formatRange(mistake.first, mistake.last)}, although nothing conflicted with ${mistake.from}’s AppendEntries.`
    case 'not-persisted':
      return `${node} acknowledged ${mistake.from}’s log up to entry ${mistake.index} without writing it to disk first.`
    case 'too-few-replicas':
      return `${node} committed entry ${mistake.index} when it knew of ${mistake.replicas} of the ${mistake.majority} replicas that it needed.`
    case 'old-term-commit':
      return `${node} committed entry ${mistake.entry.index} of term ${mistake.entry.term} before it knew that a majority had an entry of its own term, ${mistake.term}.`
    case 'appended-twice':
      return `${node} appended ${quote(mistake.operation)}, although that request was already in its log.`
    case 'not-applied':
      return `${node} answered ${quote(mistake.operation)} from its own replica, before the request was committed and applied.`
  }
}

const debrief = {
  bets: {
    survives: (index: number, seconds: number): string =>
      `Will your entry ${index} still be in your log in ${seconds} s?`,
    onMajority: (index: number): string => `Does a majority have your entry ${index} now?`,
    longerLog: (length: number): string => `You have ${formatEntryCount(length)}. Does anybody have more?`,
    leader: 'You know of no leader. Does anybody lead now?',
    noYes: ['No', 'Yes'],
  },
  actual: {
    replicaCount: (replicas: number, nodes: number): string => `It was on ${replicas} of ${nodes} disks.`,
    leader: (node: string, term: number): string => `${node} led term ${term}.`,
    noLeader: 'Nobody led.',
    survived: 'It was still there.',
    truncated: 'It had been truncated.',
    longestLog: (length: number): string => `The longest log had ${formatEntryCount(length)}.`,
  },
  botLog: {
    compareLogs: (node: string, last: EntryId, local: EntryId): string =>
      `The log of ${node}: ${formatLog(last)}. Mine: ${formatLog(local)}.`,
    grant: 'I vote for it.',
    deny: 'I deny my vote.',
    appendEntries: (prevLog: EntryId, last: number, local: EntryId): string =>
      `An AppendEntries follows entry ${prevLog.index} of term ${prevLog.term} and ends at ${last}. My log: ${formatLog(local)}.`,
    accept: 'I accept it, persist it, and acknowledge.',
    acceptWithoutSync: 'I accept it and acknowledge at once.',
    truncate: (length: number): string => `I truncate ${formatEntryCount(length)} and acknowledge.`,
    reject: 'I reject it.',
    commit: ({ index, term }: EntryId, replicas: number, leaderTerm: number): string =>
      `I lead term ${leaderTerm}. Replicas of entry ${index} of term ${term}: ${replicas}. I commit it.`,
    reply: (operation: Operation, index: number | null): string =>
      `I answer “${formatCommand(operation)}” ${index === null ? 'from my own replica' : `with entry ${index}`}.`,
  },
}

/** Quotes a command from a violation. Adds its client if it would look the same as `other`, as two reads can. */
function quoteCommand(value: Json | undefined, other: Json | undefined): string {
  const command = asCommand(value)
  const text = formatCommand(command)
  if (command === null) return text
  const isAmbiguous = text === formatCommand(asCommand(other))
  return isAmbiguous ? `${quote(command)} (request ${command.seq} of client ${command.client})` : quote(command)
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariants bring their English text.
  ...invariants,
  'log-matching': {
    name: 'Log matching',
    statement: 'If two logs have an entry with the same index and term, they are identical up to that entry.',
    prevention:
      'Accept entries only if you have the previous entry, with the same term. As leader, write each index only once.',
    sentence: values =>
      values['firstPrevTerm'] === values['secondPrevTerm']
        ? `Entry ${values['index']} of term ${values['term']} was ${quoteCommand(values['firstCommand'], values['secondCommand'])} at ${values['first']}, and ${quoteCommand(values['secondCommand'], values['firstCommand'])} at ${values['second']}.`
        : invariants['log-matching'].sentence(values),
  },
  'leader-completeness': {
    ...invariants['leader-completeness'],
    statement: 'An entry committed in one term is in the log of every leader of a later term.',
    prevention:
      'Vote only for a log that is at least as up to date as yours, and count replicas only for entries of your current term.',
  },
  'no-lost-commit': {
    name: 'Durability',
    statement: 'A committed entry stays on the disks of a majority, and is never replaced.',
    prevention:
      'Commit an entry of your current term only once a majority has persisted it. Persist before you acknowledge, and truncate only at a conflict.',
    // “A committed entry 7” would read as if A were an article.
    sentence: values => `Node ${invariants['no-lost-commit'].sentence(values)}`,
  },
  'state-machine-safety': {
    ...invariants['state-machine-safety'],
    sentence: values =>
      `At index ${values['index']}, ${values['first']} applied ${quoteCommand(values['firstCommand'], values['secondCommand'])}, and later ${values['second']} applied ${quoteCommand(values['secondCommand'], values['firstCommand'])}.`,
  },
  linearizable: {
    ...invariants.linearizable,
    prevention: 'Answer a request, even a read, only after its entry is safely committed.',
  },
}

const refusals: MissionRefusalFormatters<ReplicatedLogTypes['refusal']> = {
  'not-candidate': () => 'You are not a candidate.',
  'not-leader': () => 'You are not the leader.',
  'no-such-entry': ({ logLength }) => `Choose an entry that is not committed yet. Your log ends at ${logLength}.`,
}

export const english = {
  title: 'What is committed?',
  lesson,
  view,
  play,
  buttons,
  refusals,
  progressUnit: 'entries',
  misconceptions: {
    'any-log': 'The first candidate to ask gets my vote, whatever its log contains.',
    'cuts-always': 'The leader is right, so my log ends where its message ends.',
    'takes-all': 'A follower accepts whatever the leader sends. Why check the previous entry?',
    'ack-before-disk': 'I have the entry, so I acknowledge it. I can persist it later.',
    'commits-alone': 'I am the leader. Whatever I append is committed.',
    'counts-old-terms': 'An entry on a majority is committed, whatever its term.',
    'reads-alone': 'A read changes nothing, so the leader can answer it from its own replica.',
  },
  rules: {
    'grant-vote-again': 'If the candidate that you voted for resends its RequestVote, grant it again.',
    'deny-stale-or-rival': 'Deny a RequestVote from an earlier term, or from a term in which you voted for yourself.',
    'grant-vote':
      'Vote once, in your current term, for a log whose last term is higher than yours, or the same with no fewer entries.',
    'deny-vote':
      'Deny if the term is over, you have voted, or your log has a higher last term, or the same and more entries.',
    'become-leader': 'Become the leader when a majority has voted for you, and append a no-op.',
    'accept-unchanged':
      'In your current term, acknowledge a heartbeat that matches your log, or entries just accepted.',
    'reject-stale-term': 'Reject an AppendEntries from an earlier term.',
    'reject-again': 'After a rejection, keep rejecting until an AppendEntries matches your log.',
    accept:
      'If the message is of your current term, the previous entry matches and no entry conflicts, accept without truncating.',
    'truncate-and-accept':
      'If the message is of your current term and the previous entry matches, but a later one conflicts, truncate there and accept.',
    reject: 'Reject if the message’s term is over, you lack the previous entry, or yours has a different term.',
    'catch-up': 'Send a follower its missing entries, one term at a time. After a rejection, start further back.',
    append:
      'As leader, append each request to your log once, including reads: this cluster uses no ReadIndex or lease.',
    commit: 'Commit an entry of your current term once a majority has it. That also commits all earlier entries.',
    apply: 'Apply committed entries in log order.',
    reply: 'Answer a client once its entry is applied.',
    redirect: 'As a follower, redirect the client to the leader, unless its request is in your log.',
    heartbeat: (duration: DurationFormatter) =>
      `A leader sends AppendEntries every ${duration('heartbeatIntervalMs')}, with any new entries or as a heartbeat.`,
    'resend-request-vote': (duration: DurationFormatter) =>
      `A candidate resends RequestVote every ${duration('heartbeatIntervalMs')}, because messages can be lost.`,
    'start-election': (duration: DurationFormatter) =>
      `Start an election if you hear from no leader within your election timeout (at least ${duration('timeoutMinMs')}).`,
  },
  messageLabels: {
    'request-vote': 'vote request',
    vote: 'vote',
    'append-entries': 'log entries',
    'append-accepted': 'ack',
    'append-rejected': 'rejected',
  },
  hollowMessageLabels: { vote: 'vote denied', 'append-entries': 'heartbeat' },
  invariants: invariantText,
  facts,
  wrongMove,
  positions,
  debrief,
  metrics: {
    'answer-time': 'Median latency',
    elections: 'Elections started',
    'cut-off': 'Entries truncated',
    behind: 'Maximum lag in entries',
    recovery: 'Recovery time',
  },
}

/** The text of the mission in any language. */
export type ReplicatedLogText = TranslatedText<typeof english>
