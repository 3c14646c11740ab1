import { formatList, formatSecondsWithUnit } from '../../i18n/format.ts'
import type { InvariantText } from '../../sim/model/invariant.ts'
import type { MissionRefusalFormatters } from '../../sim/model/mission.ts'
import type { NodeId } from '../../sim/model/types.ts'
import type { DurationFormatter, Lesson } from '../../sim/model/view/screen.ts'
import type { TranslatedText } from '../kit/define-mission.ts'
import type { MissionFactText } from '../kit/view.ts'
import type { InvariantId } from './invariants.ts'
import { english as play } from './play/en.ts'
import { parseNodes } from './state.ts'
import type { AcceptorState, Decision, Gate, Message, PaxosTypes, Proposal, PromiseReport } from './state.ts'

const formatProposal = (report: PromiseReport): string =>
  report === null ? 'nothing' : `${report.value} #${report.ballot}`

const lesson: Lesson = {
  brief:
    'All nodes must agree on one gate for each flight, although clients want different gates. Each attempt has a number, its ballot. Promise to ignore lower ballots, and keep that promise. A gate that most nodes accept is final.',
  ruleCard: {
    title: 'Rules of Paxos',
    rules: [
      { strong: 'Reject a ballot below your promise.', rest: 'Otherwise promise or accept.' },
      { strong: 'Get promises from a majority (a quorum)', rest: 'for your ballot, then propose. You count too.' },
      {
        strong: 'Propose the reported gate with the highest ballot.',
        rest: 'If there is none, propose your client’s.',
      },
      { strong: 'A gate is chosen', rest: 'when a majority accepts it with the same ballot.' },
      { strong: 'No majority? Back off', rest: 'until your timer ends, then retry.' },
    ],
  },
  runbook: [
    {
      atMs: 0,
      cue: 'There is no leader. Every node is an acceptor, and a node with a client is also a proposer. Clients want different gates for the same flight.',
    },
    {
      atMs: 25_000,
      cue: 'Delay one node’s messages. They will arrive after higher ballots have been promised.',
      faultType: 'latency',
      question: 'You promised ballot 23. Now an Accept for north #14 arrives. What do you do?',
      answers: ['Accept: it was sent first', 'Accept if I have no gate yet', 'Reject it'],
    },
    {
      atMs: 110_000,
      cue: 'Partition a minority from the rest. It can send Prepare, but cannot choose a value. After the heal, it learns the value from the promises.',
      faultType: 'partition',
      question:
        'Your client wants north. Three of five acceptors promise. They report nothing, south #14 and west #22. What do you propose?',
      answers: ['North', 'South', 'West'],
    },
    {
      atMs: 175_000,
      cue: 'Cause a power failure at some nodes. Their attempts are lost, but their promises and accepted proposals were persisted.',
      faultType: 'power-cut',
    },
    {
      atMs: 210_000,
      cue: 'Delay a node’s messages again. Look for duelling proposers, which preempt each other with higher ballots.',
      faultType: 'latency',
      question: 'Two proposers keep preempting each other. What can go wrong?',
      answers: ['Two gates are chosen', 'The choice may be delayed for ever', 'Nothing'],
    },
  ],
  questions: [
    {
      question: 'One of your three promises reports south. The other two nodes are silent. Why must you propose south?',
      facts: 'adopt-highest',
      answers: [
        'I know for certain that south is chosen',
        'South may already have been chosen',
        'South was requested first',
      ],
    },
    {
      question: 'At which moment is a gate chosen?',
      facts: 'chosen-before-said',
      answers: ['A majority has promised', 'A majority has accepted the same ballot', 'The proposer learns the result'],
    },
    {
      question:
        'North is chosen with ballot 12. Later, a node whose client wants south proposes with ballot 35. What is its value?',
      facts: 'agreement',
      answers: ['Always north', 'Always south', 'Either, depending on its promises'],
    },
    {
      question:
        'Real systems elect one proposer as leader. What happens if two nodes both believe that they are the leader?',
      facts: 'tries',
      answers: ['Two values may be chosen', 'It may be slow, but it stays safe', 'Acceptors must stop'],
    },
  ],
  glossary: {
    Paxos: 'A consensus algorithm in two phases, Prepare and Accept. It is safe with any number of proposers.',
    consensus: 'Nodes agree on one value, and the decision never changes.',
    value: 'What the nodes agree on. Here it is the gate of a flight, and each flight is a separate instance of Paxos.',
    proposer: 'A node that collects promises for a ballot, and then proposes a value with it.',
    acceptor: 'A node that promises ballots and accepts proposals. It persists both before it replies.',
    learner: 'A node that finds out which value was chosen. Only then may it answer a client.',
    ballot: 'The number of a proposer’s attempt. Its last digit is the seat, so it is unique. The rest is the round.',
    proposal: 'A value with a ballot. “North #14” is the value north with ballot 14.',
    Prepare: 'The request of phase 1. It asks the acceptors to promise a ballot.',
    promise: 'An acceptor’s commitment to accept no lower ballot. It also reports the last proposal that it accepted.',
    Accept: 'The request of phase 2. It asks the acceptors to accept a proposal, and they reply Accepted.',
    majority: 'More than half of all nodes. Any two majorities share a node.',
    chosen: 'Accepted by a majority with the same ballot. A value can be chosen before any node knows it.',
    persist: 'To write state to disk, so that it survives a crash or a power failure.',
    preempted: 'Unable to reach a majority, because too many acceptors have promised a higher ballot.',
    'duelling proposers':
      'Proposers that keep preempting each other. This delays the choice, but never violates safety.',
    livelock: 'Nodes keep working but make no progress, as duelling proposers can.',
    'Multi-Paxos': 'Paxos for a sequence of values. A stable leader runs phase 1 once, and then only phase 2.',
    'write-once register':
      'What a flight is to its clients. It is linearizable: the first request to take effect sets the gate, and all get that gate.',
    backoff: 'A partly random wait before a retry, which gives a competing proposer time to finish.',
  },
}

const invariants: { readonly [Id in InvariantId]: InvariantText } = {
  agreement: {
    name: 'Agreement',
    statement: 'At most one gate is chosen for a flight, and all its clients are told the same gate.',
    prevention:
      'Keep your promises, propose the reported gate with the highest ballot, and reply only with a chosen gate.',
    sentence: values =>
      values['between'] === 'replies'
        ? `Clients were told two gates for flight ${values['flight']}: ${values['firstValue']} by ${values['firstNode']}, and then ${values['secondValue']} by ${values['secondNode']}.`
        : `Flight ${values['flight']} has two gates. ${formatList(parseNodes(values['firstNodes']))} accepted ${values['firstValue']} #${values['firstBallot']}. Then ${formatList(parseNodes(values['secondNodes']))} accepted ${values['secondValue']} #${values['secondBallot']}.`,
  },
  'chosen-before-said': {
    name: 'Chosen before replying',
    statement: 'A client receives a gate only after a majority has persisted it with the same ballot.',
    prevention:
      'Reply to a client only after a majority has accepted the same ballot. Persist a proposal before you send Accepted.',
    sentence: values =>
      `${values['node']} told a client ${values['value']} for flight ${values['flight']}, but no majority had persisted that gate with the same ballot.`,
  },
  'promise-kept': {
    name: 'Promises are kept',
    statement: 'No acceptor accepts a ballot below its promise, even after a crash.',
    prevention: 'Persist each promise before you send it, and reject every lower ballot.',
    sentence: values =>
      `${values['node']} promised ballot ${values['promisedBallot']} for flight ${values['flight']}, and then accepted ballot ${values['ballot']}.`,
  },
  'adopt-highest': {
    name: 'Adopt the highest ballot',
    statement: 'A proposer needs promises from a majority, and must adopt the reported gate with the highest ballot.',
    prevention: 'Wait for a majority of promises. If any reports a gate, propose the one with the highest ballot.',
    sentence: values =>
      `${values['node']} proposed ${values['value']} #${values['ballot']} for flight ${values['flight']}. ${
        values['reportedValue'] === null
          ? `It had ${values['promiseCount']} of the ${values['majority']} promises that it needed.`
          : `No majority of its ${values['promiseCount']} promises allowed that: the highest report was ${values['reportedValue']} #${values['reportedBallot']}.`
      }`,
  },
  validity: {
    name: 'Validity',
    statement: 'A chosen gate was requested by a client for that flight.',
    prevention: 'If no promise reports a gate, propose the one that your client wants.',
    sentence: values =>
      `${values['node']} proposed ${values['value']} #${values['ballot']} for flight ${values['flight']}, and it was chosen. No client had requested that gate.`,
  },
}

function messageCard(from: string, message: Message): string {
  const { flight, ballot } = message
  switch (message.kind) {
    case 'prepare':
      return `${from} asks: promise ${ballot}, flight ${flight}`
    case 'accept':
      return `${from} asks: accept ${formatProposal(message)}, flight ${flight}`
    case 'promise':
      return `${from} promises ${ballot}, flight ${flight}`
    case 'accepted':
      return `${from} accepted ${formatProposal(message)}, flight ${flight}`
    case 'nack':
      return `${from} rejects ${ballot}, flight ${flight}`
    case 'chosen':
      return `${from} says: ${message.value} is chosen for flight ${flight}`
  }
}

const view = {
  flight: (flight: number): string => `flight ${flight}`,
  operation: (flight: number, requested: Gate): string => `gate of flight ${flight}, wants ${requested}`,
  reply: (flight: number, value: Gate): string => `flight ${flight}: ${value}`,
  message: messageCard,
  badge: (acceptor: AcceptorState | null): string =>
    acceptor === null
      ? 'no promise yet'
      : `flight ${acceptor.flight}: ${acceptor.accepted === null ? `promised ${acceptor.promisedBallot}` : formatProposal(acceptor.accepted)}`,
  flights: {
    proposal: ({ value, ballot }: Proposal): string => `${value} #${ballot}`,
  },
}

const buttons = {
  promise: 'Promise',
  accept: 'Accept',
  reject: 'Reject',
  prepare: 'Send Prepare',
  propose: 'Propose',
  gateField: 'Gate',
  warnTooFewPromises: 'No majority has promised yet. Press again to propose anyway.',
  reply: 'Reply to the client',
  warnNotChosen: 'No majority has accepted your ballot yet. Press again to reply anyway.',
  retry: 'Retry',
  announce: 'Announce',
  setBackoff: 'Set your backoff',
  backoffField: 'Backoff before a retry',
  jitterField: 'Random jitter, up to',
  backoffTradeoff: 'shorter: proposers duel',
}

const refusals: MissionRefusalFormatters<PaxosTypes['refusal']> = {
  'promise-just-raised': ({ ballot, promisedBallot }) =>
    `A higher ballot just raised your promise to ${promisedBallot}, so your answer to ${ballot} was not sent. Choose again.`,
  'already-responded': () => 'You have already responded to this message.',
  'already-prepared': () => 'You have already sent Prepare for this flight.',
  'not-prepared': () => 'Send Prepare first.',
  'already-proposed': () => 'You have already proposed a gate with this ballot. Another gate needs a new ballot.',
  'not-proposed': () => 'Propose a gate first.',
  'no-pending-attempt': () => 'None of your attempts is waiting for a majority.',
  'nothing-chosen': () => 'You know of no chosen gate for this flight.',
}

const actionPhrases = {
  promise: 'promises a ballot',
  accept: 'accepts a proposal',
  reject: 'rejects a ballot',
  prepare: 'picks a ballot and sends Prepare',
  retry: 'retries with a higher ballot',
  reply: 'replies to its client',
  announce: 'announces the chosen gate to the other proposers',
}

function messagePhrase(message: Message): string {
  const subject = `${message.ballot} for flight ${message.flight}`
  switch (message.kind) {
    case 'prepare':
      return `a Prepare with ballot ${subject}`
    case 'promise':
      return `a Promise of ballot ${subject}, which reports ${message.accepted === null ? 'nothing' : `${message.accepted.value} #${message.accepted.ballot}`}`
    case 'accept':
      return `an Accept of ${message.value} #${subject}`
    case 'accepted':
      return `an Accepted for ${message.value} #${subject}`
    case 'nack':
      return `a rejection of ballot ${subject}, citing a promise of ${message.promisedBallot}`
    case 'chosen':
      return `the announcement that ${message.value} is chosen with ballot ${subject}`
  }
}

const facts: MissionFactText<PaxosTypes> & { stored(node: NodeId, acceptor: AcceptorState): string } = {
  acted: (node, action) =>
    action.kind === 'set-backoff'
      ? `${node} sets its backoff to ${formatSecondsWithUnit(action.backoffMs)}, plus up to ${formatSecondsWithUnit(action.jitterMs)} of jitter.`
      : action.kind === 'propose'
        ? `${node} proposes ${action.value}.`
        : `${node} ${actionPhrases[action.kind]}${'durable' in action && !action.durable ? ' without persisting it' : ''}.`,
  sent: (from, to, message) => `${from} sends ${to} ${messagePhrase(message)}.`,
  delivered: (to, from, message) => `${to} receives from ${from} ${messagePhrase(message)}.`,
  stored: (node, { flight, promisedBallot, accepted }) =>
    accepted?.ballot === promisedBallot
      ? `${node} accepts ${accepted.value} #${promisedBallot} for flight ${flight}.`
      : `${node} promises ballot ${promisedBallot} for flight ${flight}, and holds ${accepted === null ? 'no gate' : `${accepted.value} #${accepted.ballot}`}.`,
  timerFired: node => `${node}’s backoff ends without a majority.`,
}

/** Says why a decision was wrong. It must be one that `allows` rejects. */
function wrongMove(node: NodeId, decision: Decision, isPersisted: boolean): string {
  const flight = `for flight ${decision.flight}`
  switch (decision.kind) {
    case 'promise':
    case 'accept': {
      const move = `${node} ${decision.kind === 'promise' ? 'promised' : 'accepted'} ballot ${decision.ballot} ${flight}`
      return isPersisted
        ? `${move}, although it had promised the higher ballot ${decision.promisedBallot}.`
        : `${move}, and replied before that was on its disk.`
    }
    case 'reject':
      return `${node} rejected ballot ${decision.ballot} ${flight}, although it had promised no higher ballot.`
    case 'propose': {
      const { value, requestedValue, promiseCount, majority, highestReport } = decision
      const move = `${node} proposed ${value} ${flight}`
      if (promiseCount < majority) return `${move} with ${promiseCount} of the ${majority} promises that it needed.`
      return highestReport === null
        ? `${move}, although no promise reported a gate and its client wanted ${requestedValue}.`
        : `${move}, although the highest report in its promises was ${formatProposal(highestReport)}.`
    }
    case 'reply':
      return `${node} told its client ${decision.value} ${flight} with ${decision.acceptCount} of the ${decision.majority} acceptances that it needed.`
    case 'retry':
      return `${node} retried ${flight} after only ${formatSecondsWithUnit(decision.waitedMs, 'whole')}, before its backoff had ended.`
  }
}

const formatNodes = (nodes: readonly string[]): string => (nodes.length === 0 ? 'Nobody' : formatList(nodes))

function botLogEntry(decision: Decision): string {
  switch (decision.kind) {
    case 'propose':
      return `I have ${decision.promiseCount} promises. ${
        decision.highestReport === null
          ? 'None reports a gate.'
          : `The highest reports ${decision.highestReport.value}.`
      } My client wants ${decision.requestedValue}. I propose ${decision.value}.`
    case 'reply':
      return `${decision.learnedFromPeer ? 'A peer told me what is chosen' : `${decision.acceptCount} accepted`}. I reply ${decision.value}.`
    case 'retry':
      return `No majority after ${formatSecondsWithUnit(decision.waitedMs, 'whole')}. I retry.`
    default:
      return `${decision.promisedBallot === 0 ? 'I have no promise' : `My promise is ${decision.promisedBallot}`}. I ${
        decision.kind
      } ${decision.ballot}.`
  }
}

const debrief = {
  bets: {
    accepted: (flight: number): string => `How many nodes have accepted a gate for flight ${flight} by now?`,
    howMany: ['None', 'Some, no majority', 'A majority'],
    higher: (flight: number, promisedBallot: number): string =>
      `Your promise for flight ${flight} is ${promisedBallot}. Has anybody promised a higher ballot?`,
    clients: 'Is a client waiting at another node now?',
    noYes: ['No', 'Yes'],
  },
  actual: {
    acceptedAny: (nodes: readonly string[]): string => `${formatNodes(nodes)} had accepted a gate.`,
    highestPromise: (ballot: number): string => `The highest promise was ${ballot}.`,
    clientsAt: (nodes: readonly string[]): string => `${formatNodes(nodes)} had a client.`,
  },
  botLog: { entry: botLogEntry, notPersisted: 'I do not persist it.' },
}

/** A position's briefing must not give away the mistake that the position invites. */
const positions = {
  twoGates: {
    intro: {
      title: 'Two gates are reported',
      brief:
        'Other proposers have already tried to choose the gate of flight 1, with unknown results. Now a client asks A, which cannot reach every node. If you are A, get promises from a majority, read their reports and propose a gate. Everyone else is an acceptor and follows the rules. A flight must never have two gates.',
      runbook: [
        {
          atMs: 0,
          cue: 'Two promises report south and one reports west. A’s client wants north. Do not help: every choice is instructive.',
        },
        { atMs: 45_000, cue: 'The partition has healed. Ask what D and E had on disk all along.' },
      ],
    },
    closing: {
      legend: 'The disks at the start. 1: the promise. 2: what was accepted.',
      question: 'Two promises report south #12, and one reports west #15. Which gate may A propose?',
      answer:
        'Only west: the highest ballot counts, not the most reports. C, D and E had chosen west, and A reached only C. South was not chosen, or ballot 15 would have proposed south too.',
    },
  },
  lateMessage: {
    intro: {
      title: 'A crash between two proposers',
      brief:
        'D and E are both proposers for flight 1. They cannot reach each other, and each needs A for a majority. If you are A, respond to their messages by the rules. Messages may be delayed, and you may crash. A crash erases your memory, but not your disk. A flight must never have two gates.',
      runbook: [
        { atMs: 0, cue: 'A promises ballot 14 to D, then 15 to E. D’s Accept is delayed.' },
        { atMs: 20_000, cue: 'A crashes. After it restarts, the old Accept arrives. Ask what A still knows.' },
      ],
    },
    closing: {
      legend: 'The disks that the plan leads to. 1: the promise. 2: what was accepted.',
      question: 'A has restarted after a crash, and has accepted nothing. May it accept north #14?',
      answer:
        'No: its promise of 15 is on its disk. E trusted that promise, and proposed west. If A accepts, north is chosen. But west has the higher ballot, so a later attempt can choose west too.',
    },
  },
  outcome: {
    cell: (accepted: PromiseReport): string => (accepted === null ? '–' : `${accepted.value}\u00a0#${accepted.ballot}`),
    lost: 'Struck out: another gate took its place.',
    decision: (message: Message, time: string): string =>
      'value' in message
        ? `A ${message.kind === 'accept' ? 'proposed' : 'accepted'} ${message.value} at ${time}.`
        : `A rejected the proposal at ${time}.`,
    verdicts: {
      twoValues: 'Flight 1 got two gates.',
      harmlessViolation: 'An invariant was violated, but by luck flight 1 got no second gate.',
      safe: 'No invariant was violated, and flight 1 got no second gate.',
      undecided: 'The round ended before A decided.',
    },
  },
}

export const english = {
  title: 'How do nodes agree on a value?',
  lesson,
  view,
  play,
  buttons,
  refusals,
  misconceptions: {
    'my-value': 'A majority promised me, so I may propose what my client wants.',
    'one-is-enough': 'Somebody has accepted my gate. The others will too.',
    'ack-before-disk': 'I reply at once. Persisting can wait.',
    'last-letter-wins': 'The message that arrived last is the newest, so I accept it.',
    'any-gate': 'If nobody has accepted a gate, any gate will do.',
    'no-rest': 'The sooner I retry, the sooner I win.',
  },
  rules: {
    'promise-uncontended': 'Promise a ballot from a later round than your promise: after 14, that is 21 or higher.',
    'accept-uncontended': 'Accept the ballot that you promised, if you have accepted no other gate for the flight.',
    promise: 'Promise a ballot that is not below your promise.',
    accept: 'Accept a proposal whose ballot is not below your promise, whatever you accepted before.',
    reject: 'Reject a ballot below your promise.',
    prepare: 'When a client asks, send Prepare to all nodes, with a ballot above any that you have seen.',
    propose:
      'When a majority has promised, propose the reported gate with the highest ballot. If there is none, propose your client’s.',
    announce: 'When your gate is chosen, announce it to the other proposers for the same flight.',
    reply: 'When a majority has accepted a gate with the same ballot, reply to the client.',
    retry: (time: DurationFormatter) =>
      `If you have no majority when your backoff ends (usually ${time('backoffMinMs')} to ${time('backoffMaxMs')}), retry with a higher ballot.`,
  },
  messageLabels: {
    prepare: 'prepare',
    promise: 'promise',
    accept: 'accept',
    accepted: 'accepted',
    nack: 'rejected',
    chosen: 'chosen',
  },
  invariants,
  facts,
  wrongMove,
  debrief,
  positions,
  metrics: { 'in-time': 'Requests served in time', tries: 'Attempts per request', recovery: 'Recovery time' },
}

/** The text of the mission in any language. */
export type PaxosText = TranslatedText<typeof english>
