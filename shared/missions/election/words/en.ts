import type { Lesson, DurationFormatter } from '../../../sim/model/view/screen.ts'
import type { MissionRefusalFormatters } from '../../../sim/model/mission.ts'
import type { Translation } from '../../../i18n/catalogue.ts'
import type { InvariantText } from '../../../sim/model/invariant.ts'
import { invariants } from '../claims/index.ts'
import type { InvariantId } from '../claims/index.ts'
import { english as facts } from './facts-en.ts'
import type { Election } from '../types.ts'
import type { FactWords } from './facts-en.ts'
import { debrief } from './hindsight-en.ts'
import { formatProgress } from '../../../i18n/format.ts'

/**
 * Everything that somebody who plays this mission reads, in English. Another language is a file beside this one, of the
 * same shape.
 */

const lesson: Lesson = {
  brief:
    'Your cluster needs one leader, and only one. Clients bring parcels that the leader must stamp. Nobody sees the whole network: you know what reached you, and when. If the leader falls silent, it may be dead, slow or cut off. Choose a new one with votes, and make sure that the old one stops.',
  ruleCard: {
    title: 'Rules of an election',
    rules: [
      { strong: 'One vote a term.', rest: 'Write it to disk before you send it.' },
      { strong: 'A higher term wins.', rest: 'Take it over, and follow.' },
      { strong: 'Lead with a majority,', rest: 'your own vote included.' },
      {
        strong: 'Stamp only as leader with a lease:',
        rest: time =>
          `a majority, you included, answered a heartbeat that you sent in the last ${time('leaseMs')}. If not, wait, or redirect to a leader.`,
      },
      { strong: 'Silence has three causes:', rest: 'dead, slow, or cut off. You cannot tell which.' },
    ],
  },
  runbook: [
    { atMs: 0, cue: 'Nobody leads yet. The first node whose timeout runs out starts an election.' },
    {
      atMs: 40_000,
      cue: 'Cut the leader off, with a minority.',
      faultType: 'partition',
      question: 'The leader hears no majority any more. What tells it to stop stamping?',
      answers: ['Nothing does', 'Its lease runs out', 'A client tells it', 'It hears a higher term'],
    },
    {
      atMs: 80_000,
      cue: 'Heal the cut, and let the old leader hear the new term.',
      question: 'Which message told it first?',
      answers: ['A heartbeat', 'A request for a vote', 'A vote', 'An acknowledgement'],
    },
    { atMs: 100_000, cue: 'Crash the leader. What does it still know when it is back?', faultType: 'crash' },
    {
      atMs: 146_000,
      cue: 'Pause the leader for 30 seconds.',
      faultType: 'pause',
      question: 'It will wake up sure that it leads. What stops it from stamping?',
      answers: ['Nothing', 'Its lease on its own clock', 'The other nodes', 'The client'],
    },
    {
      atMs: 195_000,
      cue: 'Cut the leader off alone. Who notices first: the leader, or the others?',
      faultType: 'partition',
    },
    { atMs: 230_000, cue: 'Heal everything, and count how long they need to agree.' },
  ],
  questions: [
    {
      question: 'When did two nodes believe that they led? What did each of them know?',
      facts: 'two-believe',
      answers: ['During a cut', 'After a pause or a crash', 'With no fault at all', 'Never'],
    },
    {
      question: 'Which vote decided the first term with a leader, and could it have gone the other way?',
      facts: 'one-vote',
      answers: ['Yes, another could have won', 'No, the votes were clear', 'Nobody can know'],
    },
    {
      question: 'How long was nobody in charge after the first cut? What would a shorter timeout have cost?',
      facts: 'leaderless',
      answers: ['Needless elections', 'Two leaders in a term', 'Lost parcels', 'Nothing'],
    },
    {
      question: 'Was any parcel stamped too late? Which rule would have stopped it?',
      facts: 'no-stale-serve',
      answers: ['None was', 'Yes: stamp only under lease', 'Yes: one vote a term', 'Yes: wait longer for a leader'],
    },
  ],
  glossary: {
    term: 'A numbered period with at most one leader. Each election starts a new one.',
    vote: 'A promise by a node to vote for nobody else in that term. It is kept on disk.',
    majority: 'More than half of all nodes, those included that cannot be reached. Any two majorities share a node.',
    quorum: 'As many nodes as a decision needs; here a majority.',
    heartbeat: 'A short message that says: I lead this term, and I am still here.',
    lease: 'The right to act as leader for a short time, renewed by answers to heartbeats. It ends by itself.',
    timeout: 'How long you wait for a heartbeat before you start an election.',
    candidate: 'A node that has started an election and asks for votes.',
    'split vote': 'A term with two or more candidates in which nobody got a majority.',
    partition: 'A cut in the network: nodes on either side cannot hear the other side.',
  },
}

/** What a node says of itself, of its peers and of letters, on its own screen. */
const screen = {
  role: { follower: 'Follower', candidate: 'Candidate', leader: 'Leader' },
  leads: (term: number): string => `leads term ${term}`,
  stands: (term: number): string => `candidate, term ${term}`,
  inTerm: (term: number): string => `in term ${term}`,
  followsIn: (term: number): string => `follows, term ${term}`,
  follows: 'follows',
  votedForBadge: (node: string): string => `voted for ${node}`,
  leaseEnds: 'lease ends',
  standAgain: 'new election',
  stand: 'election',
  suspect: (node: string): string => `suspect ${node}`,
  votesEnough: (votes: number): string => `You have ${votes} votes. You can lead.`,
  votesOf: (votes: number, majority: number): string => `You have ${votes} of ${majority} votes.`,
  noLease: 'You lead, but no majority has answered your latest heartbeats.',
  nobodyLed: 'Nobody has led for your whole timeout. Will you start an election?',
  statePanel: { role: 'Role', term: 'Term', votedFor: 'Voted for', lease: 'Lease', votes: 'Votes', timeout: 'Timeout' },
  nobody: 'nobody',
  none: 'none',
  left: (time: string): string => `${time} left`,
  ofVotes: (votes: number, majority: number): string => formatProgress(votes, majority),
  late: (term: number): string => `Term ${term} is over.`,
  notVoted: (term: number): string => `You have not voted in term ${term}.`,
  voted: (node: string, term: number): string => `You voted for ${node} in term ${term}.`,
  youAreIn: (term: number): string => `You are in term ${term}.`,
  peerIsIn: (node: string, term: number): string => `${node} is in term ${term}.`,
  bothIn: (node: string, term: number, own: number): string => `${node} is in term ${term}, you are in term ${own}.`,
  asksVote: (node: string, term: number): string => `${node} asks for your vote in term ${term}`,
  votesForYou: (node: string, term: number): string => `${node} votes for you in term ${term}`,
  denies: (node: string): string => `${node} denies you its vote`,
  saysLeads: (node: string, term: number): string => `${node} says it leads term ${term}`,
  heardBeat: (node: string, beat: number): string => `${node} heard your heartbeat ${beat}`,
  underLease: 'You lead under a lease.',
  withoutLease: 'You lead, but hold no lease now.',
  noLeader: 'You know of no leader.',
  believe: (node: string): string => `You believe ${node} leads.`,
  command: (parcel: number): string => `stamp parcel ${parcel}`,
  stamped: (parcel: number, term: number): string => `parcel ${parcel} stamped in term ${term}`,
}

/** Keys: what they say, what they add, and what is said before a slip. */
const keys = {
  stand: 'Start an election',
  startsTerm: (term: number): string => `for term ${term}`,
  standWithVotes: 'You have enough votes. Press again to give them up.',
  standWoken: 'You woke up not long ago: what you heard before is forgotten. Press again to start an election anyway.',
  standHeard: 'You heard a leader not long ago. Press again to start an election anyway.',
  askAgain: 'Ask again',
  notAnswered: 'those who have not answered',
  lead: 'Lead',
  leadWith: (term: number, votes: number, majority: number): string =>
    `term ${term}, ${formatProgress(votes, majority)} votes`,
  leadWithout: (votes: number, majority: number): string =>
    `You have ${votes} of ${majority} votes. Press again to lead anyway.`,
  beat: 'Send heartbeat',
  iLead: (term: number): string => `I lead term ${term}`,
  stepDown: 'Step down',
  followAgain: 'follow again',
  changeTimeout: 'Change timeout',
  drawTimeout: 'Draw a timeout',
  now: (seconds: number): string => `now ${seconds} s`,
  waitForLeader: 'Wait for a leader',
  grant: 'Grant',
  to: (node: string): string => `to ${node}`,
  toAPeer: 'to a peer',
  termOver: (term: number): string => `Term ${term} is over. Press again to vote in it anyway.`,
  voteTwice: (node: string, term: number): string =>
    `You voted for ${node} in term ${term}. Press again to vote twice.`,
  deny: 'Deny',
  sayTerm: (term: number): string => `say term ${term}`,
  count: 'Count',
  soFar: (node: string, votes: number): string => `${node}, ${votes} so far`,
  acknowledge: 'Acknowledge',
  note: 'Note',
  hearsYou: (node: string): string => `${node} hears you`,
  adoptTerm: 'Adopt term',
  andFollow: (term: number): string => `term ${term}, and follow`,
  stamp: 'Stamp',
  asLeader: (term: number): string => `as leader of term ${term}`,
  stampWithoutLease: 'You have no lease. Press again to stamp anyway.',
  notLeading: 'You do not lead. Press again to stamp anyway.',
  redirect: 'Redirect',
}

/** Why an action cannot be done. */
const refusals: MissionRefusalFormatters<Election['refusal']> = {
  'not-standing': () => 'You are no candidate, so there is no vote to ask for.',
}

export const english = {
  title: 'Who leads?',
  lesson,
  screen,
  keys,
  refusals,
  timers: { beat: 'next heartbeat', ask: 'asks again' },
  behind: 'terms',
  /** The misconceptions, as somebody who holds them would say them. */
  ideas: {
    eager: 'I asked first and somebody said yes. That is enough to lead.',
    'double-voter': 'Whoever asks gets my vote. Being helpful speeds things up.',
    'forgetful-voter': 'I know whom I voted for. Why write it down?',
    deaf: 'I was elected. Others may count their terms as they like.',
    overconfident: 'I lead until somebody tells me otherwise, so I may answer.',
    'in-step': 'A fair timeout is the same for everybody.',
  },
  rules: {
    'adopt-term':
      'A higher term wins: take it over, and follow. While you still hear a leader, a request for your vote does not change your term.',
    'step-down': 'Candidate, and somebody leads this very term: follow.',
    ack: 'Acknowledge every heartbeat, with your own term in it.',
    grant: (time: DurationFormatter) =>
      `One vote a term, to the first who asks; none while you have heard a leader in the last ${time('waitMs')}.`,
    deny: 'Otherwise deny, and say your term.',
    'count-vote': 'Count votes of your own term while you are a candidate.',
    lead: 'Lead when more than half of all nodes voted for you, your own vote included.',
    beat: (time: DurationFormatter) => `A leader sends a heartbeat every ${time('beatIntervalMs')}.`,
    'note-ack': 'A leader notes who has acknowledged which heartbeat.',
    'ask-again': (time: DurationFormatter) =>
      `While you are a candidate, ask again every ${time('askIntervalMs')}: messages get lost.`,
    stand:
      'No leader heard for your timeout: start an election for the next term. Draw the next timeout afresh, unless it was set by hand, or the same nodes will be candidates together again.',
    serve: (time: DurationFormatter) =>
      `Answer a client only as a leader under lease: a majority has answered a heartbeat that you sent in the last ${time('leaseMs')}.`,
    redirect: 'Not the leader: send the client to the one you last heard.',
  },
  invariants: { ...invariants } as { readonly [C in InvariantId]: InvariantText },
  facts,
  debrief,
  metrics: {
    leaderless: 'Without a leader',
    recovery: 'From repair to leader',
    'split-votes': 'Split votes',
    'two-believe': 'Two believe they lead',
  },
}

/** The words of the mission in any language. */
export type ElectionWords = Omit<Translation<typeof english>, 'lesson' | 'invariants' | 'facts'> & {
  readonly lesson: Lesson
  readonly invariants: { readonly [C in InvariantId]: InvariantText }
  readonly facts: FactWords
}
