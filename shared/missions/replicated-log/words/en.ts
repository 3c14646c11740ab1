import type { Translation } from '../../../i18n/catalogue.ts'
import { formatProgress } from '../../../i18n/format.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import type { Role } from '../../voting/ballots.ts'
import type { InvariantId } from '../claims.ts'
import { english as positions } from '../positions/words-en.ts'
import type { ReplicatedLog, Command, Operation, Reply, Spot } from '../types.ts'
import { english as invariants } from './claims-en.ts'
import { english as facts } from './facts-en.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { lesson } from './lesson-en.ts'
import { command, count, end, entries } from './names-en.ts'

/** Everything that somebody who plays this mission reads, in English. */

const screen = {
  youAre: (role: Role, term: number): string => `${role} in term ${term}`,
  is: {
    leader: (term: number): string => `leads term ${term}`,
    candidate: (term: number): string => `candidate, term ${term}`,
    follower: (term: number): string => `in term ${term}`,
  },
  badge: (role: Role, length: number): string => `${role}, ${count(length)}`,
  statePanel: { term: 'Term', entries: 'Entries', committed: 'Committed' },
  election: (term: number): string => `term ${term} ends`,
  nobodyLeads: 'You have heard no leader for your whole timeout.',
  votesOf: (votes: number, majority: number): string => `You have ${formatProgress(votes, majority)} votes.`,
  waitsForCommit: (isEmpty: boolean, { index, term }: Spot, copies: number, nodes: number): string =>
    `${isEmpty ? 'The empty entry' : 'Entry'} ${index} of term ${term} is known to be on ${copies} of ${nodes} disks.`,
  oldTerm: (index: number, term: number): string =>
    `Entry ${index} is of an older term: its copies prove nothing. Wait until a majority has an entry of term ${term}.`,
  commitGone: (index: number): string => `For you entry ${index} was committed. It is gone.`,
  answerGone: (operation: Operation): string => `You told a client that “${command(operation)}” was done. It is gone.`,
  over: (term: number): string => `Term ${term} is over.`,
  asksVote: (node: string, term: number): string => `${node} asks for your vote in term ${term}`,
  logs: (node: string, theirs: Spot, own: Spot): string => `Log of ${node}: ${end(theirs)}. Yours: ${end(own)}.`,
  voted: (node: string | null): string => `You voted for ${node ?? 'yourself'} in this term.`,
  votesForYou: (node: string): string => `${node} votes for you`,
  denies: (node: string): string => `${node} denies you its vote`,
  beats: (node: string): string => `${node} sends a heartbeat`,
  sends: (node: string, first: number, last: number, term: number): string =>
    `${node} sends ${entries(first, last)} of term ${term}`,
  fromStart: 'From the start of the log.',
  follows: ({ index, term }: Spot): string => `It comes after entry ${index} of term ${term}.`,
  yours: (index: number, term: number): string => `Your entry ${index} is of term ${term}.`,
  endsAt: (length: number): string => (length === 0 ? 'Your log is empty.' : `Your log ends at ${length}.`),
  saidNo: 'Your no covers this one too.',
  hasThem: 'You have all of it by now.',
  has: (node: string, match: number): string => `${node} has your log up to entry ${match}`,
  wants: (node: string, index: number): string => `${node} says no: send again from entry ${index}`,
  saysNo: (node: string, term: number): string => `${node} says no: it is in term ${term}`,
  command,
  notInLog: 'It is not in your log.',
  noLeader: 'You know of no leader.',
  believe: (node: string): string => `You believe ${node} leads.`,
  isWaiting: (index: number): string => `Your entry ${index}. It waits to be committed.`,
  isCommitted: (index: number): string => `Your entry ${index}. It is committed.`,
  replied: ({ operation, value, index }: Reply): string =>
    `${command(operation)}: ${operation.kind === 'write' ? 'ok' : (value ?? 0)}, ${index === null ? 'no entry' : `entry ${index}`}`,
}

const picture = {
  entry: 'entry',
  you: 'you',
  term: (term: number): string => `term ${term}`,
  shortTerm: (term: number): string => `T${term}`,
  command: (one: Command): string => (one === null ? 'empty' : command(one)),
  gone: 'was committed, is gone',
  ends: 'ends',
  committed: (index: number): string => (index === 0 ? 'no commit known' : `committed up to ${index}`),
  differs: (node: string): string => `not in the log of ${node}`,
  wasCut: (length: number): string => `you cut off ${count(length)} here`,
  summary: (last: Spot, commit: number): string => `Your log: ${end(last)}. Known to be committed: ${count(commit)}.`,
}

/** Keys: what they say, what they add, and what is said before a slip. */
const keys = {
  grant: 'Grant',
  deny: 'Deny',
  termOver: (term: number): string => `Term ${term} is over. Press again to do it anyway.`,
  voteTwice: (node: string, term: number): string =>
    `You voted for ${node} in term ${term}. Press again to vote twice.`,
  stand: 'Start an election',
  startsTerm: (term: number): string => `for term ${term}`,
  standHeard: (node: string): string => `You heard ${node} not long ago. Press again to start an election anyway.`,
  askAgain: 'Ask again',
  notAnswered: 'those who have not answered',
  setTiming: 'Set the times',
  timeout: 'Least wait for a leader',
  beatEvery: 'Heartbeat every',
  timingPrice: { timeoutMs: 'shorter: more elections', beatMs: 'shorter: more letters' },
  take: 'Take',
  refuse: 'Say no',
  cut: 'Cut and take',
  drops: (first: number, last: number): string => `you lose ${entries(first, last)}`,
  misfit: ({ index, term }: Spot): string => `You have no entry ${index} of term ${term}. Press again to take anyway.`,
  keepsOther: (index: number): string => `Your entry ${index} is another one. Press again to keep it and say ok.`,
  lead: 'Lead',
  leadWith: (votes: number, majority: number): string => `with ${formatProgress(votes, majority)} votes`,
  leadWithout: (votes: number, majority: number): string =>
    `You have ${votes} of ${majority} votes. Press again to lead anyway.`,
  append: 'Append',
  asEntry: (index: number): string => `as entry ${index}`,
  beat: 'Send heartbeat',
  withEntries: 'with new entries',
  catchUp: 'Send what it lacks',
  entry: 'Entry',
  commit: 'Commit',
  commitUpTo: (index: number): string => `Commit up to ${index}`,
  standing: (term: number, copies: number, nodes: number): string => `term ${term}, on ${copies} of ${nodes}`,
  fewCopies: (copies: number, nodes: number): string => `Only ${copies} of ${nodes} known. Press again to commit.`,
  apply: 'Apply',
  upTo: (index: number): string => `up to entry ${index}`,
  answer: 'Answer',
  isApplied: 'its entry is applied',
  fromOwnCopy: 'without the log',
  notApplied: 'No committed entry stands behind this answer. Press again to give it anyway.',
  redirect: 'Redirect',
}

const refusals: MissionRefusalFormatters<ReplicatedLog['refusal']> = {
  'not-standing': () => 'You are no candidate.',
  'not-leading': () => 'You do not lead.',
  'no-such-entry': ({ count: length }) => `Choose an entry that is not committed yet. Your log ends at ${length}.`,
}

export const english = {
  title: 'What is committed?',
  lesson,
  screen,
  picture,
  keys,
  refusals,
  timers: { beat: 'next heartbeat', ask: 'asks again' },
  behind: 'entries',
  ideas: {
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
    beat: (time: DurationFormatter) => `A leader sends a heartbeat every ${time('beatMs')}. New entries go with it.`,
    'ask-again': (time: DurationFormatter) => `A candidate asks again every ${time('beatMs')}: messages get lost.`,
    stand: (time: DurationFormatter) =>
      `No leader heard for your timeout, which is at least ${time('timeoutMs')}: start an election.`,
  },
  invariants,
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

/** The words of the mission in any language. */
export type LogWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
