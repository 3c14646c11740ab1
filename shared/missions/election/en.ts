// The mission's text in English. es.ts has the same shape.

import type { Translation } from '../../i18n/catalogue.ts'
import { formatClock, formatProgress, formatSeconds } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import { invariants } from './invariants.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import type { Action, ElectionTypes, Mistake } from './state.ts'

const facts: MissionFactText<ElectionTypes> = {
  acted(node, action) {
    switch (action.kind) {
      case 'start-election':
        return `${node} starts an election.`
      case 'resend-request-vote':
        return `${node} resends RequestVote.`
      case 'become-leader':
        return `${node} becomes leader.`
      case 'heartbeat':
        return `${node} sends its heartbeat.`
      case 'step-down':
        return `${node} steps down.`
      case 'set-timeout':
        return `${node} sets its election timeout to ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'set-random-timeout':
        return `${node} picks a random election timeout: ${formatSeconds(action.timeoutMs, 'whole')} s.`
      case 'grant-vote':
        return `${node} grants its vote.`
      case 'deny-vote':
        return `${node} denies its vote.`
      case 'count-vote':
        return `${node} counts the vote.`
      case 'ack-heartbeat':
        return `${node} acknowledges the heartbeat.`
      case 'record-ack':
        return `${node} records the acknowledgement.`
      case 'adopt-term':
        return `${node} adopts the higher term.`
      case 'serve':
        return `${node} serves the request.`
      case 'redirect':
        return `${node} redirects the client to ${action.to}.`
    }
  },
  sent(from, to, message) {
    switch (message.kind) {
      case 'request-vote':
        return `${from} sends ${to} a RequestVote for term ${message.term}.`
      case 'vote':
        return message.granted
          ? `${from} votes for ${to} in term ${message.term}.`
          : `${from} denies ${to} its vote in term ${message.term}.`
      case 'heartbeat':
        return `${from} sends ${to} a heartbeat for term ${message.term}.`
      case 'heartbeat-ack':
        return `${from}, in term ${message.term}, acknowledges ${to}'s heartbeat.`
    }
  },
  delivered(to, from, message) {
    switch (message.kind) {
      case 'request-vote':
        return `${to} receives ${from}'s RequestVote for term ${message.term}.`
      case 'vote':
        return message.granted
          ? `${from}'s vote for term ${message.term} reaches ${to}.`
          : `${from}'s denial reaches ${to}. ${from} is in term ${message.term}.`
      case 'heartbeat':
        return `${to} receives ${from}'s heartbeat for term ${message.term}.`
      case 'heartbeat-ack':
        return `${to} receives ${from}'s acknowledgement. ${from} is in term ${message.term}.`
    }
  },
}

function wrongMove(node: string, kind: Action['kind'], mistake: Mistake): string {
  switch (mistake.code) {
    case 'not-persisted':
      return `${node} ${kind === 'adopt-term' ? 'adopted' : 'voted in'} term ${mistake.term} without writing that to disk.`
    case 'early-vote':
      return `${node} ${kind === 'start-election' ? 'started an election' : `voted for ${mistake.candidate}`} only ${formatSeconds(mistake.waitedMs)} s after ${mistake.after === 'restart' ? 'its restart' : 'a heartbeat'}, but had to wait ${formatSeconds(mistake.delayMs)} s for the leader's lease to expire.`
    case 'second-vote':
      return `${node} voted for ${mistake.candidate} in term ${mistake.term}, although it had already voted for ${mistake.firstChoice === node ? 'itself' : mistake.firstChoice}.`
    case 'old-term':
      return `${node} voted for ${mistake.candidate} in term ${mistake.term}, although it was already in term ${mistake.currentTerm}.`
    case 'invalid-vote':
      return `${node} counted a reply from ${mistake.voter} that did not grant it a vote in term ${mistake.term}.`
    case 'no-majority':
      return `${node} became leader of term ${mistake.term} with ${mistake.votes} of the ${mistake.majority} votes that it needed.`
    case 'not-leader':
      return `${node} ${kind === 'serve' ? 'served a request' : 'sent a heartbeat'} in term ${mistake.term}, although it was not the leader.`
    case 'no-lease':
      return `${node} served a request in term ${mistake.term}, ${mistake.expiredForMs === null ? 'before a majority had acknowledged a heartbeat' : `${formatSeconds(mistake.expiredForMs)} s after its lease had expired`}.`
  }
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
  actual: {
    leaderOfTerm: (node: string, term: number): string => `${node} led term ${term}.`,
    leaderWithoutMajority: (node: string): string => `${node} still led, but reached no majority.`,
    noLeader: 'Nobody led.',
    noOtherLeader: 'No other node led.',
    highestTerm: (term: number): string => `The highest term was ${term}.`,
  },
  botLog: {
    becomeLeader: (votes: number, nodes: number): string => `${votes} of ${nodes} nodes voted for me. I lead.`,
    vote: (node: string, term: number, isDurable: boolean): string =>
      `I vote for ${node} in term ${term}. I keep that ${isDurable ? 'on disk' : 'in memory'}.`,
    voteAgain: (node: string, term: number, firstChoice: string): string =>
      `I voted for ${firstChoice} in term ${term}. Now ${node} gets my vote too.`,
    serve: (hasLease: boolean): string => `${hasLease ? 'I hold a lease' : 'I have no lease'}. I serve a request.`,
    redirect: (node: string): string => `I do not lead. I send a client to ${node}.`,
    ignoreHigherTerm: (higherTerm: number, term: number): string =>
      `I heard of term ${higherTerm}. I lead term ${term}.`,
  },
}

export type DebriefText = Translation<typeof debrief>

const lesson: Lesson = {
  brief:
    'Only one node, the leader, may serve clients. Win a majority of votes to lead for one term. You may then serve only while a majority keeps answering your heartbeats: that is your lease. If the leader falls silent, elect another.',
  ruleCard: {
    title: 'Election rules',
    rules: [
      {
        strong: 'Vote once per term,',
        rest: time =>
          `and persist it first. Neither vote nor start an election within ${time('voteDelayMs')} of a heartbeat or a restart.`,
      },
      { strong: 'A higher term wins.', rest: 'Adopt it and become a follower. Deny votes for earlier terms.' },
      { strong: 'Lead only with a majority', rest: 'of votes for your current term, counting your own.' },
      {
        strong: 'Serve only with a lease:',
        rest: time =>
          `a majority, including you, acknowledged a heartbeat you sent in the last ${time('leaseMs')}. Otherwise wait or redirect.`,
      },
      { strong: 'A silent node', rest: 'may be crashed, slow or partitioned. You cannot tell which.' },
    ],
  },
  runbook: [
    { atMs: 0, cue: 'There is no leader yet. The first node to time out starts an election.' },
    {
      atMs: 40_000,
      cue: 'Partition the network, with the leader on the minority side.',
      faultType: 'partition',
      question: 'The leader can no longer reach a majority. What makes it stop serving requests?',
      answers: ['Nothing does', 'Its lease expires', 'A client tells it', 'It sees a higher term'],
    },
    {
      atMs: 110_000,
      cue: 'Heal the partition, so that the old leader learns of the new term.',
      question: 'Which message first showed it the new term?',
      answers: ['A heartbeat', 'A RequestVote', 'A vote', 'An acknowledgement'],
    },
    {
      atMs: 145_000,
      cue: 'Cut the power to all nodes. What does each still know after it restarts?',
      faultType: 'power-cut',
    },
    {
      atMs: 215_000,
      cue: 'Pause the leader for 30 seconds.',
      faultType: 'pause',
      question: 'It will resume believing that it is the leader. What stops it from serving requests?',
      answers: ['Nothing', 'Its lease, timed by its own clock', 'The other nodes', 'The client'],
    },
    { atMs: 245_000, cue: 'Heal all faults, and time how long the nodes take to agree on a leader.' },
  ],
  questions: [
    {
      question: 'What first made two nodes believe that they both led? What did each of them know?',
      facts: 'two-believe',
      answers: ['A partition', 'A pause', 'Something else', 'It never happened'],
    },
    {
      question: 'Which vote elected the first leader? Could another node have won that term?',
      facts: 'one-vote',
      answers: ['Yes, it had a rival', 'No, it was the only candidate', 'No leader was elected'],
    },
    {
      question: 'How long was there no leader after the partition began? What would a shorter timeout have cost?',
      facts: 'leaderless',
      answers: ['Needless elections', 'Two leaders in a term', 'Two votes in a term', 'Nothing'],
    },
    {
      question: 'Did a stale leader serve a request? Which rule would have prevented it?',
      facts: 'no-stale-serve',
      answers: [
        'No stale leader did',
        'Yes: serve only with a lease',
        'Yes: vote once per term',
        'Yes: persist your term',
      ],
    },
  ],
  glossary: {
    term: 'A numbered period with at most one leader. Each election starts a new one.',
    leader: 'The node that won the election of a term. Only a leader may serve requests.',
    follower: 'A node that acknowledges heartbeats, votes, and redirects clients to the leader.',
    candidate: 'A node that has started an election and is requesting votes.',
    RequestVote: 'The message in which a candidate asks another node for its vote in a term.',
    vote: 'The support of a node for one candidate. A node has one vote per term.',
    persist: 'To write to disk, so that the data survives a crash or a power failure.',
    majority: 'More than half of all nodes, including unreachable ones. Any two majorities share a node.',
    quorum: 'The number of nodes that a decision needs. In this mission, a majority.',
    heartbeat: 'A message that a leader sends regularly, to show that it is alive and to renew its lease.',
    lease:
      'The right to serve requests for a limited time. It expires unless a majority keeps acknowledging heartbeats.',
    timeout: 'How long a node waits for a heartbeat before it starts an election.',
    'mutual exclusion':
      'What clients can rely on here: once a new leader has served a request, no earlier leader serves another.',
    'split vote': 'An election with several candidates in which none gets a majority.',
    'stale leader': 'A node that still acts as leader after another has been elected in a later term.',
    partition: 'A network fault that splits the nodes into groups that cannot reach each other.',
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
  statePanel: { role: 'Role', term: 'Term', votedFor: 'Voted for', lease: 'Lease', votes: 'Votes', timeout: 'Timeout' },
  nobody: 'nobody',
  none: 'none',
  timeLeft: (time: string): string => `${time} left`,
  voteCount: (votes: number, majority: number): string => formatProgress(votes, majority),
  voteRequested: (node: string, term: number): string => `${node} asks for your vote in term ${term}`,
  voteGranted: (node: string, term: number): string => `${node} votes for you in term ${term}`,
  voteDenied: (node: string): string => `${node} denies you its vote`,
  heartbeat: (node: string, term: number): string => `${node} says it leads term ${term}`,
  heartbeatAcked: (node: string, seq: number): string => `${node} heard your heartbeat ${seq}`,
  request: (id: number): string => `request ${id}`,
  served: (id: number, term: number): string => `request ${id} served in term ${term}`,
}

const buttons = {
  startElection: 'Start an election',
  warnAlreadyWon: 'You have enough votes. Press again to give them up.',
  warnJustRestarted: 'You just restarted, so a lease may still be valid. Press again to start an election anyway.',
  warnLeaderAlive: 'You heard a leader not long ago. Press again to start an election anyway.',
  requestAgain: 'Ask again',
  lead: 'Lead',
  warnNoMajority: (votes: number, majority: number): string =>
    `You have ${votes} of ${majority} votes. Press again to lead anyway.`,
  heartbeat: 'Send heartbeat',
  stepDown: 'Step down',
  changeTimeout: 'Change timeout',
  drawTimeout: 'Randomise timeout',
  timeoutField: 'Election timeout',
  grant: 'Grant',
  warnOldTerm: (term: number): string => `Term ${term} is over. Press again to vote in it anyway.`,
  warnSecondVote: (node: string, term: number): string =>
    `You voted for ${node} in term ${term}. Press again to vote twice.`,
  warnEarlyVote: 'A lease may still be valid. Press again to vote anyway.',
  deny: 'Deny',
  count: 'Count',
  acknowledge: 'Acknowledge',
  note: 'Note',
  adoptTerm: 'Adopt term',
  serve: 'Serve',
  warnNoLease: 'You have no lease. Press again to serve anyway.',
  warnNotLeader: 'You do not lead. Press again to serve anyway.',
  redirect: 'Redirect',
}

const refusals: MissionRefusalFormatters<ElectionTypes['refusal']> = {
  'not-candidate': () => 'Only a candidate can request votes.',
}

const invariantText: Record<InvariantId, InvariantText> = {
  // The shared invariants include their English text.
  'one-vote': invariants['one-vote'],
  'election-safety': invariants['election-safety'],
  'quorum-to-lead': invariants['quorum-to-lead'],
  'term-monotonic': {
    name: 'Monotonic terms',
    statement: 'The term in the messages of a node never decreases.',
    prevention: 'Persist a new term before you send it in a message.',
    sentence: values =>
      `${values['node']} sent term ${values['highestTerm']}, and later went back to term ${values['term']}.`,
  },
  'no-stale-serve': {
    name: 'No stale leader',
    statement: 'No leader serves a request after the leader of a later term has served one.',
    prevention:
      'Serve requests only while you hold a lease: a majority has acknowledged a heartbeat that you sent in the last 14 s (28 s at L0).',
    sentence: values =>
      `A client was served by ${values['node']}, the stale leader of term ${values['term']}, after ${values['leader']} had served a request in term ${values['laterTerm']}.`,
  },
  'steps-down': {
    name: 'Old leader steps down',
    statement: 'A leader that sees a higher term, except in a RequestVote, steps down within 10 s.',
    prevention: 'When you see a higher term, adopt it and become a follower.',
    sentence: values =>
      `${values['node']} had received term ${values['higherTerm']} from ${values['from']}, but still led term ${values['term']} 10 s later.`,
  },
  'leader-returns': {
    name: 'Eventual leader',
    statement: 'Within 240 s of the last heal, a leader holds a lease.',
    prevention: 'Start an election when your election timeout expires, and pick a new random timeout each time.',
    sentence: values =>
      `The cluster was healthy from ${formatClock(Number(values['sinceMs']), 'm:ss')}, but no leader held a lease in the next 240 s.`,
  },
}

export const english = {
  title: 'Who leads?',
  lesson,
  view,
  buttons,
  refusals,
  progressUnit: 'terms',
  /** Each is phrased as a student who holds it would state it. */
  misconceptions: {
    eager: 'I asked first and somebody said yes. That is enough to lead.',
    'double-voter': 'Whoever asks gets my vote. Being helpful speeds things up.',
    'forgetful-voter': 'I know whom I voted for. Why persist it?',
    deaf: 'I was elected. Others may count their terms as they like.',
    overconfident: 'I lead until somebody tells me otherwise, so I may serve requests.',
    'in-step': 'A fair timeout is the same for everybody.',
  },
  rules: {
    'adopt-term': 'Adopt a higher term and follow. A follower adopts a candidate’s term only by voting for it.',
    'step-down': 'If you are a candidate and your term already has a leader, become a follower.',
    'ack-heartbeat': 'Acknowledge every heartbeat, and include your current term.',
    'grant-vote': (time: DurationFormatter) =>
      `Grant one vote per term, to the first candidate that asks, unless its term is below yours, or you received a heartbeat or restarted in the last ${time('voteDelayMs')}.`,
    'deny-vote': 'Otherwise deny the vote, and include your current term.',
    'count-vote': 'While you are a candidate, count the granted votes for your current term.',
    'become-leader': 'Become leader when more than half of all nodes, including you, have voted for you.',
    heartbeat: (time: DurationFormatter) => `A leader sends a heartbeat every ${time('heartbeatIntervalMs')}.`,
    'record-ack': 'A leader records which heartbeat each follower has acknowledged in its term.',
    'resend-request-vote': (time: DurationFormatter) =>
      `As a candidate, resend RequestVote every ${time('voteRetryMs')} to the peers that have not answered.`,
    'start-election': (time: DurationFormatter) =>
      `When your election timeout expires, but never within ${time('voteDelayMs')} of a heartbeat or a restart, start an election for the next term. To avoid repeated split votes, pick a new random timeout, unless it was set by hand.`,
    serve: (time: DurationFormatter) =>
      `Serve a request only as a leader with a lease: a majority has acknowledged a heartbeat that you sent in the last ${time('leaseMs')}.`,
    redirect: 'If you are not the leader, redirect the client to the last leader that you heard from.',
  },
  messageLabels: { 'request-vote': 'vote request', vote: 'vote', heartbeat: 'heartbeat', 'heartbeat-ack': 'ack' },
  hollowMessageLabels: { vote: 'vote denied' },
  invariants: invariantText,
  facts,
  wrongMove,
  debrief,
  play,
  metrics: {
    leaderless: 'Without a leader',
    recovery: 'Recovery time',
    'split-votes': 'Split votes',
    'two-believe': 'Time with two leaders',
  },
}

/** The text of the mission in any language. */
export type ElectionText = TranslatedText<typeof english>
