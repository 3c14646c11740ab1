// The mission's text in English. es.ts has the same shape.

import type { Translation } from '../../i18n/catalogue.ts'
import { formatProgress, formatSeconds } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { FactText } from '../kit/view.ts'
import { invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import type { Election } from './state.ts'

const facts: FactText<Election> = {
  acted(node, action) {
    switch (action.kind) {
      case 'stand':
        return `${node} starts an election.`
      case 'ask-again':
        return `${node} asks again for votes.`
      case 'lead':
        return `${node} takes the lead.`
      case 'beat':
        return `${node} sends its heartbeat.`
      case 'step-down':
        return `${node} steps down.`
      case 'set-timeout':
        return `${node} will wait ${formatSeconds(action.timeoutMs, 'whole')} s for a leader.`
      case 'draw-timeout':
        return `${node} draws a timeout: ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'grant':
        return `${node} grants its vote.`
      case 'deny':
        return `${node} denies its vote.`
      case 'count-vote':
        return `${node} counts the vote.`
      case 'ack':
        return `${node} acknowledges the heartbeat.`
      case 'note-ack':
        return `${node} notes the acknowledgement.`
      case 'adopt-term':
        return `${node} adopts the higher term.`
      case 'serve':
        return `${node} stamps the parcel.`
      case 'redirect':
        return `${node} redirects the client to ${action.to}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'ask-vote':
        return `${from} asks ${to} for its vote in term ${message.term}.`
      case 'vote':
        return message.granted
          ? `${from} votes for ${to} in term ${message.term}.`
          : `${from} denies ${to} its vote, in term ${message.term}.`
      case 'beat':
        return `${from} tells ${to} that it leads term ${message.term} (heartbeat ${message.beat}).`
      case 'beat-ack':
        return `${from} tells ${to}, in term ${message.term}, that it heard heartbeat ${message.beat}.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'ask-vote':
        return `${to} hears that ${from} is a candidate in term ${message.term}.`
      case 'vote':
        return message.granted
          ? `${from}'s vote for term ${message.term} reaches ${to}.`
          : `${from}'s denial reaches ${to}. ${from} is in term ${message.term}.`
      case 'beat':
        return `${to} hears that ${from} leads term ${message.term} (heartbeat ${message.beat}).`
      case 'beat-ack':
        return `${to} hears that ${from}, in term ${message.term}, heard heartbeat ${message.beat}.`
    }
  },
}

/** A review pairs a `decision` or a `belief` of the student with the `actual` state of the cluster. */
const debrief = {
  bets: {
    noYes: ['No', 'Yes'],
    nextLeader: (leader: string): string => `You follow ${leader}. Who leads a majority in 30 s?`,
    nextLeaderAnswers: ['The same node', 'Another node', 'Nobody'],
    anyLeader: 'You hear no leader. Does any node believe that it leads?',
    willWin: 'You are a candidate. Will you lead in 15 s?',
    otherLeader: 'You lead. Does another node believe that it leads?',
    higherTerm: (term: number): string => `You are in term ${term}. Is any node in a higher term?`,
  },
  decision: {
    redirectedWithoutLeader: (node: string): string =>
      `You knew no other leader. You sent a client to ${node} instead of waiting.`,
    setTimeout: (time: string): string => `You set your timeout to ${time}.`,
    servedWithLease: (time: string): string => `You stamped with ${time} of your lease left.`,
    servedWithoutLease: 'You stamped without a lease.',
    servedAsNonLeader: 'You stamped, but you were not the leader.',
    redirected: (node: string): string => `You sent a client to ${node}.`,
    startedElectionEarly: (time: string): string => `You started an election only ${time} after you heard a leader.`,
    startedElection: (term: number, time: string): string => `You started term ${term} after waiting ${time}.`,
    becameLeader: (term: number, votes: number, nodes: number): string =>
      `You led term ${term} with the votes of ${votes} of ${nodes} nodes.`,
    granted: (node: string, term: number): string => `You voted for ${node} in term ${term}.`,
    grantedEarly: (node: string, time: string): string =>
      `You voted for ${node} only ${time} after you heard a leader.`,
    denied: (node: string, term: number): string => `You denied ${node} your vote in term ${term}.`,
  },
  belief: {
    elected: 'You were elected.',
    leader: 'You believed that you led.',
    followed: (node: string): string => `You followed ${node}.`,
  },
  actual: {
    shorterTimeouts: (count: number): string =>
      `Peers with a shorter one: ${count}. The shortest timeout starts the election.`,
    leaseMayBeValid: 'For all you knew, a lease could still run.',
    staleLeader: (node: string): string => `${node} still believed that it led.`,
    leaderOfTerm: (node: string, term: number): string => `${node} led term ${term}.`,
    leaderWithoutMajority: (node: string): string => `${node} still led, but reached no majority.`,
    noLeader: 'Nobody led.',
    noOtherLeader: 'No other node led.',
    alsoLeader: (node: string): string => `So did ${node}.`,
    replaced: (node: string): string => `${node} had replaced it.`,
    alreadyVoted: (node: string): string => `Your vote had gone to ${node} already.`,
    alreadyInTerm: (term: number): string => `You were in term ${term} already.`,
    highestTerm: (term: number): string => `The highest term was ${term}.`,
    leader: (term: number): string => `It led term ${term}.`,
    candidate: (term: number): string => `It was a candidate in term ${term}.`,
    follower: (term: number): string => `It was in term ${term}.`,
  },
  botLog: {
    becomeLeader: (votes: number, nodes: number): string => `${votes} of ${nodes} nodes voted for me. I lead.`,
    vote: (node: string, term: number, isDurable: boolean): string =>
      `I vote for ${node} in term ${term}. I keep that ${isDurable ? 'on my disk' : 'in my memory'}.`,
    voteAgain: (node: string, term: number, firstChoice: string): string =>
      `I voted for ${firstChoice} in term ${term}. Now ${node} gets my vote too.`,
    serve: (hasLease: boolean): string => `${hasLease ? 'My lease runs' : 'I have no lease'}. I stamp a parcel.`,
    redirect: (node: string): string => `I do not lead. I send a client to ${node}.`,
    ignoreHigherTerm: (higherTerm: number, term: number): string =>
      `I heard of term ${higherTerm}. I lead term ${term}.`,
  },
}

export type DebriefText = Translation<typeof debrief>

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

const view = {
  role: { follower: 'Follower', candidate: 'Candidate', leader: 'Leader' },
  leaderIn: (term: number): string => `leads term ${term}`,
  candidateIn: (term: number): string => `candidate, term ${term}`,
  inTerm: (term: number): string => `in term ${term}`,
  followerIn: (term: number): string => `follows, term ${term}`,
  follower: 'follows',
  votedForBadge: (node: string): string => `voted for ${node}`,
  leaseEnds: 'lease ends',
  nextElection: 'new election',
  election: 'election',
  suspect: (node: string): string => `suspect ${node}`,
  hasMajority: (votes: number): string => `You have ${votes} votes. You can lead.`,
  needsVotes: (votes: number, majority: number): string => `You have ${votes} of ${majority} votes.`,
  noLease: 'You lead, but no majority has answered your latest heartbeats.',
  electionTimedOut: 'Nobody has led for your whole timeout. Will you start an election?',
  statePanel: { role: 'Role', term: 'Term', votedFor: 'Voted for', lease: 'Lease', votes: 'Votes', timeout: 'Timeout' },
  nobody: 'nobody',
  none: 'none',
  timeLeft: (time: string): string => `${time} left`,
  voteCount: (votes: number, majority: number): string => formatProgress(votes, majority),
  staleTerm: (term: number): string => `Term ${term} is over.`,
  notVoted: (term: number): string => `You have not voted in term ${term}.`,
  voted: (node: string, term: number): string => `You voted for ${node} in term ${term}.`,
  youAreIn: (term: number): string => `You are in term ${term}.`,
  peerIsIn: (node: string, term: number): string => `${node} is in term ${term}.`,
  peerIsAhead: (node: string, term: number, currentTerm: number): string =>
    `${node} is in term ${term}, you are in term ${currentTerm}.`,
  voteRequested: (node: string, term: number): string => `${node} asks for your vote in term ${term}`,
  voteGranted: (node: string, term: number): string => `${node} votes for you in term ${term}`,
  voteDenied: (node: string): string => `${node} denies you its vote`,
  heartbeat: (node: string, term: number): string => `${node} says it leads term ${term}`,
  heartbeatAcked: (node: string, seq: number): string => `${node} heard your heartbeat ${seq}`,
  leaderWithLease: 'You lead under a lease.',
  leaderWithoutLease: 'You lead, but hold no lease now.',
  noLeader: 'You know of no leader.',
  believedLeader: (node: string): string => `You believe ${node} leads.`,
  request: (id: number): string => `stamp parcel ${id}`,
  served: (id: number, term: number): string => `parcel ${id} stamped in term ${term}`,
}

const buttons = {
  startElection: 'Start an election',
  forTerm: (term: number): string => `for term ${term}`,
  warnAlreadyWon: 'You have enough votes. Press again to give them up.',
  warnJustRestarted:
    'You woke up not long ago: what you heard before is forgotten. Press again to start an election anyway.',
  warnLeaderAlive: 'You heard a leader not long ago. Press again to start an election anyway.',
  requestAgain: 'Ask again',
  missingVoters: 'those who have not answered',
  lead: 'Lead',
  leadWith: (term: number, votes: number, majority: number): string =>
    `term ${term}, ${formatProgress(votes, majority)} votes`,
  warnNoMajority: (votes: number, majority: number): string =>
    `You have ${votes} of ${majority} votes. Press again to lead anyway.`,
  heartbeat: 'Send heartbeat',
  announceTerm: (term: number): string => `I lead term ${term}`,
  stepDown: 'Step down',
  followAgain: 'follow again',
  changeTimeout: 'Change timeout',
  drawTimeout: 'Draw a timeout',
  currentTimeout: (seconds: number): string => `now ${seconds} s`,
  timeoutField: 'Wait for a leader',
  grant: 'Grant',
  to: (node: string): string => `to ${node}`,
  toAPeer: 'to a peer',
  warnOldTerm: (term: number): string => `Term ${term} is over. Press again to vote in it anyway.`,
  warnSecondVote: (node: string, term: number): string =>
    `You voted for ${node} in term ${term}. Press again to vote twice.`,
  deny: 'Deny',
  replyWithTerm: (term: number): string => `say term ${term}`,
  count: 'Count',
  votesSoFar: (node: string, votes: number): string => `${node}, ${votes} so far`,
  acknowledge: 'Acknowledge',
  note: 'Note',
  hearsYou: (node: string): string => `${node} hears you`,
  adoptTerm: 'Adopt term',
  andFollow: (term: number): string => `term ${term}, and follow`,
  serve: 'Stamp',
  asLeader: (term: number): string => `as leader of term ${term}`,
  warnNoLease: 'You have no lease. Press again to stamp anyway.',
  warnNotLeader: 'You do not lead. Press again to stamp anyway.',
  redirect: 'Redirect',
}

const refusals: MissionRefusalFormatters<Election['refusal']> = {
  'not-standing': () => 'You are no candidate, so there is no vote to ask for.',
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariants include their English text.
  'one-vote': invariants['one-vote'],
  'election-safety': invariants['election-safety'],
  'quorum-to-lead': invariants['quorum-to-lead'],
  'term-monotonic': {
    statement: 'The term that a node speaks of never goes back.',
    prevention: 'Write the term to disk before you speak of it.',
    sentence: values =>
      `${values['node']} had spoken of term ${values['highest']}, and went back to term ${values['term']}.`,
  },
  'no-stale-serve': {
    statement: 'Nobody answers a client as leader of a term after somebody answered as leader of a later one.',
    prevention:
      'Answer only under a lease: while a majority has answered a heartbeat that you sent in the last 14 s (28 s at L0).',
    sentence: values =>
      `${values['node']} answered a client as leader of term ${values['term']}, after ${values['leader']} had answered as leader of term ${values['later']}.`,
  },
  'steps-down': {
    statement:
      'A leader that hears of a higher term answers nobody any more and steps down within 10 s. Requests for votes do not count.',
    prevention: 'A higher term wins: take it over, and follow.',
    sentence: values =>
      values['served'] === true
        ? `${values['node']} had heard of term ${values['heard']} from ${values['from']}, and still answered a client as leader of term ${values['term']}.`
        : `${values['node']} had heard of term ${values['heard']} from ${values['from']}, and still led term ${values['term']} 10 s later.`,
  },
  'leader-returns': {
    statement: 'Within 240 s of the last heal, a leader holds a lease.',
    prevention: 'Start an election when you hear no leader for your timeout, and draw that timeout afresh each time.',
    sentence: values =>
      `Nothing was broken since ${formatSeconds(Number(values['sinceMs']), 'whole')} s into the round, and 240 s later nobody had led under a lease.`,
  },
}

export const english = {
  title: 'Who leads?',
  lesson,
  view,
  buttons,
  refusals,
  timers: { beat: 'next heartbeat', ask: 'asks again' },
  progressUnit: 'terms',
  /** Each is phrased as a student who holds it would state it. */
  misconceptions: {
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
      `One vote a term, to the first who asks; none while you have heard a leader in the last ${time('voteDelayMs')}.`,
    deny: 'Otherwise deny, and say your term.',
    'count-vote': 'Count votes of your own term while you are a candidate.',
    lead: 'Lead when more than half of all nodes voted for you, your own vote included.',
    beat: (time: DurationFormatter) => `A leader sends a heartbeat every ${time('heartbeatIntervalMs')}.`,
    'note-ack': 'A leader notes who has acknowledged which heartbeat.',
    'ask-again': (time: DurationFormatter) =>
      `While you are a candidate, ask again every ${time('voteRetryMs')}: messages get lost.`,
    stand:
      'No leader heard for your timeout: start an election for the next term. Draw the next timeout afresh, unless it was set by hand, or the same nodes will be candidates together again.',
    serve: (time: DurationFormatter) =>
      `Answer a client only as a leader under lease: a majority has answered a heartbeat that you sent in the last ${time('leaseMs')}.`,
    redirect: 'Not the leader: send the client to the one you last heard.',
  },
  invariants: invariantText,
  facts,
  debrief,
  metrics: {
    leaderless: 'Without a leader',
    recovery: 'From repair to leader',
    'split-votes': 'Split votes',
    'two-believe': 'Two believe they lead',
  },
}

/** The text of the mission in any language. */
export type ElectionText = TranslatedText<typeof english>
