import { formatProgress, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { Json } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { Role } from '../kit/raft.ts'
import type { FactText } from '../kit/view.ts'
import { asCommand, invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { english as positions } from './positions/en.ts'
import { lastNewIndex } from './protocol.ts'
import type { Command, EntryId, FactTypes, Message, Operation, ReplicatedLog, Reply } from './state.ts'

const formatRange = (first: number, last: number): string =>
  first === last ? `entry ${first}` : `entries ${first} to ${last}`

const formatEntryCount = (length: number): string => `${length} ${length === 1 ? 'entry' : 'entries'}`

/** Describes a log by its last entry, which is what voters compare. */
const formatLog = ({ index, term }: EntryId): string =>
  index === 0 ? 'empty' : `${formatEntryCount(index)}, last term ${term}`

const formatCommand = (command: Command): string =>
  command === null
    ? 'an empty entry'
    : command.kind === 'write'
      ? `put ${command.key}=${command.value}`
      : `get ${command.key}`

const lesson: Lesson = {
  brief:
    'Your cluster keeps one list of commands: the log. The leader adds each request as an entry and sends it to all. An entry is safe only when it is committed. Until then, a new leader may cut it off. As follower, check that entries fit, and vote with care. As leader, decide what is committed.',
  ruleCard: {
    title: 'Rules of the log',
    rules: [
      { strong: 'Take entries', rest: 'if you have the one before them, with the same term. If not, say no.' },
      { strong: 'Cut only what differs:', rest: 'same index, another term.' },
      { strong: 'Vote once a term,', rest: 'for a log with a higher last term, or the same and no shorter.' },
      { strong: 'Commit', rest: 'an entry of your own term that a majority has.' },
    ],
  },
  runbook: [
    { atMs: 0, cue: 'The logs are empty. The first leader begins with an empty entry, then each request becomes one.' },
    {
      atMs: 28_000,
      cue: 'Lose some letters of the leader.',
      faultType: 'loss',
      question: 'Your log ends at entry 3, and entry 5 arrives. What do you do?',
      answers: ['Take it as entry 4', 'Take it, and leave a hole', 'Say no', 'Start an election'],
    },
    {
      atMs: 64_000,
      cue: 'Cut the leader off, with a minority. It goes on appending.',
      faultType: 'partition',
      question: 'The other side elects a leader. What becomes of the new entries of the old one?',
      answers: ['They are merged in', 'They are cut off', 'They are committed later', 'They move to the end'],
    },
    { atMs: 118_000, cue: 'The cut has healed. Look at the logs of the minority: who loses entries?' },
    {
      atMs: 140_000,
      cue: 'Let letters overtake each other. A late letter must not shorten a log: the leader has counted the rest.',
      faultType: 'reorder',
    },
    {
      atMs: 175_000,
      cue: 'Cut one follower off. It will come back with a high term and a short log.',
      faultType: 'partition',
      question: 'It has the highest term of all, and asks for your vote. What decides?',
      answers: ['Its term', 'The end of its log', 'Who asked first', 'How long it was away'],
    },
    {
      atMs: 234_000,
      cue: 'Cut the power of all.',
      faultType: 'power-cut',
      question: 'All nodes forget how far the log was committed. Is a committed entry lost?',
      answers: ['Yes, all are', 'Only the last one', 'No, the next leader has them'],
    },
  ],
  questions: [
    {
      question: 'Entries were cut off in this round. With good play, what had their clients been told?',
      facts: 'cut-off',
      answers: ['That it was done', 'That it had failed', 'Nothing yet'],
    },
    {
      question:
        'One log has 9 entries and last term 3. Another has 8 entries and last term 4. Which is more up to date?',
      facts: 'leader-completeness',
      answers: ['The one with 9 entries', 'The one with last term 4', 'Neither'],
    },
    {
      question: 'You lead term 4. An entry of term 2 is on a majority of disks. When is it committed?',
      facts: 'no-lost-commit',
      answers: ['Now', 'With a later entry of term 4', 'When the leader of term 2 says so', 'Never'],
    },
    {
      question: 'A read changes nothing. Why did it go through the log?',
      facts: 'linearizable',
      answers: ['To count the reads', 'The leader may be replaced', 'To make it faster', 'Followers need the value'],
    },
  ],
  glossary: {
    log: 'A list of commands in one order. Nodes that apply the same list end in the same state.',
    entry: 'One command in the log, with the term of the leader that added it.',
    index: 'The place of an entry in the log, counted from 1.',
    committed: 'Safe for ever: every later leader will have this entry.',
    'state machine': 'What the commands act on: here the values of x and y.',
    'consistency check': 'A follower takes entries only if it has the entry before them, with the same term.',
    'empty entry': 'The first entry of a new leader. When it is committed, so is all that came before. Also: no-op.',
    Raft: 'A consensus algorithm in which an elected leader copies its log to the other nodes.',
  },
}

const view = {
  role: (role: Role, term: number): string => `${role} in term ${term}`,
  peerRole: {
    leader: (term: number): string => `leads term ${term}`,
    candidate: (term: number): string => `candidate, term ${term}`,
    follower: (term: number): string => `in term ${term}`,
  },
  badge: (role: Role, length: number): string => `${role}, ${formatEntryCount(length)}`,
  statePanel: { term: 'Term', entries: 'Entries', commitIndex: 'Committed' },
  electionCountdown: (term: number): string => `term ${term} ends`,
  electionTimedOut: 'You have heard no leader for your whole timeout.',
  voteCount: (votes: number, majority: number): string => `You have ${formatProgress(votes, majority)} votes.`,
  uncommittedEntry: (isNoOp: boolean, { index, term }: EntryId, replicas: number, nodes: number): string =>
    `${isNoOp ? 'The empty entry' : 'Entry'} ${index} of term ${term} is known to be on ${replicas} of ${nodes} disks.`,
  oldTermHint: (index: number, term: number): string =>
    `Entry ${index} is of an older term: its copies prove nothing. Wait until a majority has an entry of term ${term}.`,
  commitLost: (index: number): string => `For you entry ${index} was committed. It is gone.`,
  writeLost: (operation: Operation): string =>
    `You told a client that “${formatCommand(operation)}” was done. It is gone.`,
  staleTerm: (term: number): string => `Term ${term} is over.`,
  requestVote: (node: string, term: number): string => `${node} asks for your vote in term ${term}`,
  compareLogs: (node: string, candidate: EntryId, local: EntryId): string =>
    `Log of ${node}: ${formatLog(candidate)}. Yours: ${formatLog(local)}.`,
  alreadyVoted: (node: string | null): string => `You voted for ${node ?? 'yourself'} in this term.`,
  voteGranted: (node: string): string => `${node} votes for you`,
  voteDenied: (node: string): string => `${node} denies you its vote`,
  heartbeat: (node: string): string => `${node} sends a heartbeat`,
  appendEntries: (node: string, first: number, last: number, term: number): string =>
    `${node} sends ${formatRange(first, last)} of term ${term}`,
  noPrevEntry: 'From the start of the log.',
  prevEntry: ({ index, term }: EntryId): string => `It comes after entry ${index} of term ${term}.`,
  localEntry: (index: number, term: number): string => `Your entry ${index} is of term ${term}.`,
  logEndsAt: (length: number): string => (length === 0 ? 'Your log is empty.' : `Your log ends at ${length}.`),
  alreadyRejected: 'Your no covers this one too.',
  superseded: 'You have all of it by now.',
  appendAccepted: (node: string, matchIndex: number): string => `${node} has your log up to entry ${matchIndex}`,
  retryFrom: (node: string, index: number): string => `${node} says no: send again from entry ${index}`,
  appendRejected: (node: string, term: number): string => `${node} says no: it is in term ${term}`,
  command: formatCommand,
  notInLog: 'It is not in your log.',
  noLeader: 'You know of no leader.',
  believedLeader: (node: string): string => `You believe ${node} leads.`,
  requestUncommitted: (index: number): string => `Your entry ${index}. It waits to be committed.`,
  requestCommitted: (index: number): string => `Your entry ${index}. It is committed.`,
  reply: ({ operation, value, index }: Reply): string =>
    `${formatCommand(operation)}: ${operation.kind === 'write' ? 'ok' : (value ?? 0)}, ${index === null ? 'no entry' : `entry ${index}`}`,
}

const drawing = {
  entry: 'entry',
  you: 'you',
  term: (term: number): string => `term ${term}`,
  shortTerm: (term: number): string => `T${term}`,
  command: (command: Command): string => (command === null ? 'empty' : formatCommand(command)),
  committedLost: 'was committed, is gone',
  logEnd: 'ends',
  committed: (index: number): string => (index === 0 ? 'no commit known' : `committed up to ${index}`),
  missingAt: (node: string): string => `not in the log of ${node}`,
  truncated: (length: number): string => `you cut off ${formatEntryCount(length)} here`,
  summary: (last: EntryId, commitIndex: number): string =>
    `Your log: ${formatLog(last)}. Known to be committed: ${formatEntryCount(commitIndex)}.`,
}

const buttons = {
  grant: 'Grant',
  deny: 'Deny',
  warnStaleTerm: (term: number): string => `Term ${term} is over. Press again to do it anyway.`,
  warnSecondVote: (node: string, term: number): string =>
    `You voted for ${node} in term ${term}. Press again to vote twice.`,
  startElection: 'Start an election',
  forTerm: (term: number): string => `for term ${term}`,
  warnLeaderAlive: (node: string): string => `You heard ${node} not long ago. Press again to start an election anyway.`,
  requestAgain: 'Ask again',
  missingVoters: 'those who have not answered',
  setTiming: 'Set the times',
  timeoutField: 'Least wait for a leader',
  heartbeatField: 'Heartbeat every',
  timingTradeoff: { timeoutMs: 'shorter: more elections', beatMs: 'shorter: more letters' },
  accept: 'Take',
  reject: 'Say no',
  truncate: 'Cut and take',
  entriesLost: (first: number, last: number): string => `you lose ${formatRange(first, last)}`,
  warnNoPrevEntry: ({ index, term }: EntryId): string =>
    `You have no entry ${index} of term ${term}. Press again to take anyway.`,
  warnConflict: (index: number): string => `Your entry ${index} is another one. Press again to keep it and say ok.`,
  lead: 'Lead',
  leadWith: (votes: number, majority: number): string => `with ${formatProgress(votes, majority)} votes`,
  warnNoMajority: (votes: number, majority: number): string =>
    `You have ${votes} of ${majority} votes. Press again to lead anyway.`,
  append: 'Append',
  asEntry: (index: number): string => `as entry ${index}`,
  heartbeat: 'Send heartbeat',
  withEntries: 'with new entries',
  catchUp: 'Send what it lacks',
  indexField: 'Entry',
  commit: 'Commit',
  commitUpTo: (index: number): string => `Commit up to ${index}`,
  replicaCount: (term: number, replicas: number, nodes: number): string => `term ${term}, on ${replicas} of ${nodes}`,
  warnTooFewReplicas: (replicas: number, nodes: number): string =>
    `Only ${replicas} of ${nodes} known. Press again to commit.`,
  apply: 'Apply',
  upTo: (index: number): string => `up to entry ${index}`,
  reply: 'Answer',
  isApplied: 'its entry is applied',
  withoutLog: 'without the log',
  warnNotApplied: 'No committed entry stands behind this answer. Press again to give it anyway.',
  redirect: 'Redirect',
}

function formatMessage(message: Message): string {
  switch (message.kind) {
    case 'ask-vote':
      return `a request for a vote in term ${message.term} (its log: ${formatLog(message.last)})`
    case 'vote':
      return `${message.granted ? 'a vote' : 'a denial'} in term ${message.term}`
    case 'append':
      return message.commands.length === 0
        ? `a heartbeat of term ${message.term}, after entry ${message.prev.index}`
        : `${formatRange(message.prev.index + 1, lastNewIndex(message))} of term ${message.of}, as leader of term ${message.term}`
    case 'ok':
      return `an ok up to entry ${message.match}`
    case 'no':
      return `a no to what follows entry ${message.prev}`
  }
}

const actionPhrases = {
  stand: 'starts an election',
  'ask-again': 'asks again for votes',
  grant: 'grants its vote',
  deny: 'denies its vote',
  beat: 'sends its heartbeat',
  take: 'says ok, and adds what lies beyond the end of its log',
  cut: 'makes its log end as the letter does',
  refuse: 'says no to the letter',
  'catch-up': 'sends what the follower lacks',
  append: 'appends the request to its log',
  answer: 'answers the client',
}

const facts: FactText<FactTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'lead':
        return `${node} takes the lead of term ${action.term}, and appends an empty entry.`
      case 'commit':
        return `${node} commits its log up to entry ${action.index} of term ${action.term}.`
      case 'apply':
        return action.commands.length === 0
          ? `${node} has nothing to apply.`
          : `${node} applies ${formatRange(action.after + 1, action.after + action.commands.length)}.`
      case 'redirect':
        return `${node} redirects the client to ${action.to}.`
      case 'set-timing':
        return `${node} will wait at least ${formatSecondsWithUnit(action.timeoutMs)} for a leader, and beat every ${formatSecondsWithUnit(action.beatMs)}.`
      default:
        return `${node} ${actionPhrases[action.kind]}.`
    }
  },
  sent: (from, to, message) => `${from} sends ${to} ${formatMessage(message)}.`,
  delivered: (to, from, message) => `${to} gets from ${from} ${formatMessage(message)}.`,
  timerFired: (node, timer) =>
    timer === 'commit'
      ? `${node} sees that a majority has more of its log.`
      : timer === 'apply'
        ? `${node} has committed entries to apply.`
        : null,
}

const formatAppend = (node: string, first: number, last: number): string =>
  `${last < first ? 'a heartbeat' : formatRange(first, last)} from ${node}`

const debrief = {
  bets: {
    survives: (index: number, seconds: number): string =>
      `Will your entry ${index} still be in your log in ${seconds} s?`,
    onMajority: (index: number): string => `Does a majority have your entry ${index} now?`,
    longerLog: (length: number): string => `You have ${formatEntryCount(length)}. Does anybody have more?`,
    leader: 'You know of no leader. Does anybody lead now?',
    noYes: ['No', 'Yes'],
  },
  decision: {
    grant: (node: string, last: EntryId): string => `You voted for ${node} (${formatLog(last)}).`,
    deny: (node: string, last: EntryId): string => `You denied ${node} your vote (${formatLog(last)}).`,
    accept: (node: string, first: number, last: number): string => `You took ${formatAppend(node, first, last)}.`,
    reject: (node: string, first: number, last: number): string => `You said no to ${formatAppend(node, first, last)}.`,
    truncate: (first: number, last: number): string => `You cut off your ${formatRange(first, last)}.`,
    commit: ({ index, term }: EntryId): string => `You committed entry ${index} of term ${term}.`,
    withholdCommit: ({ index, term }: EntryId): string => `You did not commit entry ${index} of term ${term}.`,
    startElection: (term: number): string => `You started an election for term ${term}.`,
    lead: (term: number): string => `You took the lead of term ${term}.`,
    reply: (operation: Operation): string => `You answered “${formatCommand(operation)}”.`,
    setTiming: (timeout: string, interval: string): string =>
      `You set a wait of ${timeout}, and a heartbeat every ${interval}.`,
  },
  actual: {
    staleTerm: (term: number): string => `Term ${term} was over.`,
    alreadyVoted: (node: string): string => `${node} had your vote already.`,
    moreUpToDate: (local: EntryId): string => `Your log was more up to date: ${formatLog(local)}.`,
    lackedCommitted: (node: string, index: number): string => `${node} lacked the committed entry ${index}.`,
    hadAllCommitted: (node: string): string => `${node} had all that was committed.`,
    noPrevEntry: ({ index, term }: EntryId): string => `You did not have the entry before: ${index} of term ${term}.`,
    conflict: (index: number, node: string, replicas: number, nodes: number): string =>
      `${node} had another entry ${index}. Yours was on ${replicas} of ${nodes} disks.`,
    delayedMessage: (node: string): string =>
      `The letter was late, and nothing differed. ${node} may count on what follows it.`,
    matched: 'It fitted your log.',
    replicaCount: (replicas: number, nodes: number): string => `It was on ${replicas} of ${nodes} disks.`,
    oldTerm: (term: number): string => `But you led term ${term}: copies of an older entry prove nothing.`,
    rival: (node: string): string => `But ${node} ended in a later term without it, and might yet be elected.`,
    leader: (node: string, term: number): string => `${node} led term ${term}.`,
    noLeader: 'Nobody led.',
    elected: 'A majority had voted for you.',
    notElected: 'No majority had voted for you.',
    applied: 'Its entry was committed.',
    notApplied: 'No committed entry stood behind it.',
    survived: 'It was still there.',
    truncated: 'It was gone.',
    longestLog: (length: number): string => `The longest log had ${formatEntryCount(length)}.`,
    peerLog: (last: EntryId, isLeader: boolean): string => `${isLeader ? 'It led. ' : ''}Its log: ${formatLog(last)}.`,
  },
  /** Each returns two sentences: what the node believed, and what was true. */
  surprises: {
    unsafeCommit: (index: number, replicas: number, nodes: number) => [
      `For you entry ${index} was committed.`,
      `Only ${replicas} of ${nodes} had it.`,
    ],
    differentCommand: (index: number, node: string) => [
      `Your entry ${index} looked like that of ${node}.`,
      'It held another command.',
    ],
    missingAtLeader: (first: number, last: number, node: string) => [
      `You kept your ${formatRange(first, last)}.`,
      `${node} led without ${first === last ? 'it' : 'them'}.`,
    ],
    replaced: (term: number, node: string) => [`You still led term ${term}.`, `${node} had replaced you.`],
    behind: (length: number, index: number) => [`You had ${formatEntryCount(length)}.`, `${index} were committed.`],
  },
  botLog: {
    compareLogs: (node: string, last: EntryId, local: EntryId): string =>
      `The log of ${node}: ${formatLog(last)}. Mine: ${formatLog(local)}.`,
    grant: 'I vote for it.',
    deny: 'I deny my vote.',
    appendEntries: (prev: EntryId, last: number, local: EntryId): string =>
      `A letter goes from after entry ${prev.index} of term ${prev.term} up to ${last}. My log: ${formatLog(local)}.`,
    accept: 'I take it, save it, and say ok.',
    acceptWithoutSync: 'I take it, and say ok at once.',
    truncate: (length: number): string => `I cut off ${formatEntryCount(length)}, and say ok.`,
    reject: 'I say no.',
    commit: ({ index, term }: EntryId, replicas: number, leaderTerm: number): string =>
      `I lead term ${leaderTerm}. Copies of entry ${index} of term ${term}: ${replicas}. I commit it.`,
    reply: (operation: Operation, index: number | null): string =>
      `I answer “${formatCommand(operation)}” ${index === null ? 'from my own copy' : `by entry ${index}`}.`,
  },
}

/** Quotes a command from a violation. Adds its client if it would look the same as `other`, as two reads can. */
function quoteCommand(value: Json | undefined, other: Json | undefined): string {
  const command = asCommand(value)
  const text = formatCommand(command)
  if (command === null) return text
  const isAmbiguous = text === formatCommand(asCommand(other))
  return isAmbiguous ? `“${text}” (request ${command.number} of client ${command.customer})` : `“${text}”`
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariants bring their English text.
  ...invariants,
  'log-matching': {
    ...invariants['log-matching'],
    sentence: values =>
      values['firstBefore'] === values['secondBefore']
        ? `Entry ${values['index']} of term ${values['term']} was ${quoteCommand(values['firstCommand'], values['secondCommand'])} at ${values['first']}, and ${quoteCommand(values['secondCommand'], values['firstCommand'])} at ${values['second']}.`
        : invariants['log-matching'].sentence(values),
  },
  'no-lost-commit': {
    ...invariants['no-lost-commit'],
    // “A committed entry 7” would read as if A were an article.
    sentence: values => `Node ${invariants['no-lost-commit'].sentence(values)}`,
  },
  'state-machine-safety': {
    ...invariants['state-machine-safety'],
    sentence: values =>
      `As entry ${values['index']}, ${values['first']} applied ${quoteCommand(values['firstCommand'], values['secondCommand'])}, and later ${values['second']} applied ${quoteCommand(values['secondCommand'], values['firstCommand'])}.`,
  },
  linearizable: {
    ...invariants.linearizable,
    prevention: 'Answer only by an entry that is safely committed: for reads as for writes.',
  },
}

const refusals: MissionRefusalFormatters<ReplicatedLog['refusal']> = {
  'not-standing': () => 'You are no candidate.',
  'not-leading': () => 'You do not lead.',
  'no-such-entry': ({ count: length }) => `Choose an entry that is not committed yet. Your log ends at ${length}.`,
}

export const english = {
  title: 'What is committed?',
  lesson,
  view,
  drawing,
  buttons,
  refusals,
  timers: { beat: 'next heartbeat', ask: 'asks again' },
  progressUnit: 'entries',
  misconceptions: {
    'any-log': 'The first who asks gets my vote. Its log is its own business.',
    'cuts-always': 'The leader is right, so my log ends where its letter ends.',
    'takes-all': 'A follower takes what the leader sends. Why look at the entry before?',
    'ack-before-disk': 'I have the entry, so I say ok. The disk can wait.',
    'commits-alone': 'I am the leader. What I have written is decided.',
    'counts-old-terms': 'What a majority has is committed, whatever its term.',
    'reads-alone': 'A read changes nothing, so the leader can answer it from its own copy.',
  },
  rules: {
    'grant-again': 'If the candidate that has your vote asks again, say yes again.',
    'deny-plain': 'Deny your vote for a term that is over, and in a term in which you are a candidate yourself.',
    grant: 'Vote once a term, for a log whose last term is higher than yours, or the same with no fewer entries.',
    deny: 'Deny if your vote is given, or if your log is more up to date: a higher last term, or the same and more entries.',
    lead: 'Lead when a majority has voted for you, and begin with an empty entry of your term.',
    'take-plain': 'Say ok to a heartbeat that fits your log, and to entries that you have just taken.',
    'refuse-plain': 'Say no to the leader of a term that is over.',
    'refuse-again': 'Once you have said no, say no again until a letter fits.',
    take: 'If you have the entry before them, with the same term, take the entries. Cut nothing: the leader counts on each ok.',
    cut: 'If the entry before fits, but one of yours has another term than the leader’s: cut there, and take.',
    refuse: 'If you lack the entry before them, or yours has another term, say no. The leader will go back.',
    'catch-up': 'Send a follower what it lacks, one term at a time. After a no, begin further back.',
    append: 'As leader, append each request to your log once, reads too.',
    commit: 'Commit an entry of your own term when a majority has it. All entries before it are committed with it.',
    apply: 'Apply what is committed, in the order of the log.',
    answer: 'Answer a client when its entry is applied.',
    redirect: 'If you do not lead, send the client to the leader, unless its request is in your log.',
    beat: (duration: DurationFormatter) =>
      `A leader sends a heartbeat every ${duration('heartbeatIntervalMs')}. New entries go with it.`,
    'ask-again': (duration: DurationFormatter) =>
      `A candidate asks again every ${duration('heartbeatIntervalMs')}: messages get lost.`,
    stand: (duration: DurationFormatter) =>
      `No leader heard for your timeout, which is at least ${duration('timeoutMinMs')}: start an election.`,
  },
  invariants: invariantText,
  facts,
  positions,
  debrief,
  metrics: {
    'answer-time': 'Time to an answer',
    elections: 'Elections started',
    'cut-off': 'Entries cut off',
    behind: 'Most entries behind',
    recovery: 'From repair to answer',
  },
}

/** The text of the mission in any language. */
export type ReplicatedLogText = TranslatedText<typeof english>
