// The debrief of one decision in `paxos`: what the node knew about the flight, what the acceptors held, and what to do.

import type { PlayText } from '#text/missions/paxos'
import type { ReviewedDecision } from '../../../sim/model/view/play.ts'
import { cutOffFrom } from '../../../sim/model/view/shapes.ts'
import type { DecisionPictures } from '../../kit/mistakes.ts'
import { kindOf, nodesInOrder, subjectOfDecision } from '../../kit/play.ts'
import type { PictureContext } from '../../kit/play.ts'
import { majority } from '../../kit/protocol.ts'
import {
  acceptorState,
  highestReport,
  instanceOf,
  isBelowPromise,
  isProposerRequest,
  knownChosen,
  nextBallot,
  pendingAttempts,
  phaseOf,
  preemptedBy,
  proposerOf,
  replyValue,
  reportsOf,
} from '../protocol.ts'
import type { Mistake } from '../protocol.ts'
import type { Gate, PaxosTypes, Proposal, ProposerRequest, Self } from '../state.ts'
import { drawBallotTable } from './ballot-table.ts'
import type { BallotTable, Column } from './ballot-table.ts'
import { acceptorTable, columnFromDisk, flightInFocus, flightTable, unknownColumn } from './board.ts'
import { backoffSecondsLeft } from './cards.ts'

type Decision = ReviewedDecision<PaxosTypes, Mistake>
type Panel = { table: BallotTable; caption: string }

/** What a decision was about. `request` is set for an acceptor's decision, and `requestedValue` if a client waited. */
interface Subject {
  flight: number
  request: ProposerRequest | undefined
  requestedValue: Gate | undefined
}

/**
 * Returns a value that a majority holds with the same ballot, or that some node has learned to be chosen. Null does not
 * prove that no value is chosen, because higher ballots may have overwritten part of its majority.
 */
function provablyChosen({ nodes }: Decision['truth'], flight: number): Gate | null {
  const proposals = nodes.map(({ self }) => acceptorState(self.disk, flight).accepted)
  for (const { self, state } of nodes) {
    const learned = state === 'crashed' ? null : instanceOf(self, flight).chosen
    if (learned !== null) return learned.value
    const { accepted } = acceptorState(self.disk, flight)
    if (accepted !== null && proposals.filter(other => other?.ballot === accepted.ballot).length >= majority(self))
      return accepted.value
  }
  return null
}

function subjectOf(decision: Decision): Subject {
  const { self, action, situation } = decision
  const { message, request: client } = subjectOfDecision(decision)
  const retried = kindOf(action) === 'retry' || situation === null ? pendingAttempts(self)[0] : undefined
  const flight = decision.subject
    ? Number(decision.subject)
    : (message?.body.flight ?? client?.operation.flight ?? retried?.flight ?? flightInFocus(self, situation))
  return {
    flight,
    request: message !== undefined && isProposerRequest(message.body) ? message.body : undefined,
    requestedValue: (client ?? self.requests.find(({ operation }) => operation.flight === flight))?.operation
      .requestedValue,
  }
}

// The headline

function describeDecision(
  { self, action }: Decision,
  { flight, request }: Subject,
  { debrief, gates }: PlayText,
): string {
  const t = debrief.decisions
  if (action === 'nothing') return request === undefined ? t.waited : t.ignored({ from: proposerOf(request.ballot) })
  if (request !== undefined) {
    if (action.kind === 'reject') return t.rejected({ ballot: request.ballot })
    return request.kind === 'prepare'
      ? t.promised({ ballot: request.ballot })
      : t.accepted({ ballot: request.ballot, value: gates[request.value] })
  }
  const value = replyValue(self, flight)
  if (action.kind === 'propose') return t.proposed({ value: gates[action.value] })
  if (action.kind === 'reply' && value !== null) return t.replied({ value: gates[value] })
  if (action.kind === 'set-backoff') return t.setBackoff({ seconds: action.backoffMs / 1_000 })
  return action.kind === 'announce' ? t.announced : t.prepared({ ballot: nextBallot(self, flight) })
}

/** Says why a decision without a mistake was right. */
function soundConsequence({ self, action }: Decision, { flight, request }: Subject, t: PlayText): string {
  const { consequences } = t.debrief
  if (request !== undefined)
    return isBelowPromise(self, request)
      ? consequences.keptPromise({ ballot: acceptorState(self.disk, flight).promisedBallot })
      : consequences.supported({ proposer: proposerOf(request.ballot) })
  switch (kindOf(action)) {
    case 'nothing':
      return consequences.rightToWait
    case 'propose':
      return consequences.safeValue
    case 'reply':
      return consequences.knewChosen
    case 'retry':
      return consequences.backedOff
    default:
      return consequences.routine
  }
}

// What the node knew, what was true, and what to do

function describeKnowledge(self: Self, flight: number, { debrief: { saw: t }, gates }: PlayText): string {
  const { attempt, chosen } = instanceOf(self, flight)
  if (chosen !== null && chosen.ballot !== attempt?.ballot) return t.announced({ value: gates[chosen.value] })
  if (attempt === null) return t.notPrepared
  if (chosen !== null) return t.acceptances({ count: attempt.acceptedBy.length, value: gates[chosen.value] })
  const inferred = knownChosen(self, flight)
  if (inferred !== null && attempt.value !== null) return t.reportedByMajority({ value: gates[inferred.value] })
  const higherBallot = preemptedBy(self, attempt)
  if (higherBallot !== null) return t.preempted({ ballot: attempt.ballot, higherBallot })
  if (attempt.value !== null) return t.acceptances({ count: attempt.acceptedBy.length, value: gates[attempt.value] })
  const reports = reportsOf(self, flight)
  const highest = highestReport(reports)
  const count = reports.length
  return highest === null
    ? t.emptyPromises({ count })
    : t.promises({ count, value: gates[highest.value], ballot: highest.ballot })
}

function describeSeen(self: Self, { flight, request }: Subject, t: PlayText): string {
  if (request === undefined) return describeKnowledge(self, flight, t)
  const { promisedBallot } = acceptorState(self.disk, flight)
  return t.debrief.saw.request({ from: proposerOf(request.ballot), ballot: request.ballot, promisedBallot })
}

/** Shows every acceptor's disk, in the order of the board. */
function truthPanel({ self, truth }: Decision, flight: number, t: PlayText): Panel {
  const columns = nodesInOrder(truth, [self.id, ...self.peers]).map((node): Column => ({
    ...columnFromDisk(node.self, flight),
    ...(node.state !== 'ok' && { fault: node.state }),
  }))
  const chosen = provablyChosen(truth, flight)
  const highest = highestReport(columns.flatMap(({ accepted }) => accepted))
  const holderCount = columns.filter(({ accepted }) => accepted.some(({ ballot }) => ballot === highest?.ballot)).length
  const { truth: captions } = t.debrief
  const holders =
    highest === null
      ? captions.nothingAccepted
      : captions.holders({ value: t.gates[highest.value], ballot: highest.ballot, count: holderCount })
  return {
    table: {
      flight,
      ownId: self.id,
      columns,
      ...(chosen !== null && { ownSet: { members: [], label: t.board.chosen({ value: t.gates[chosen] }) } }),
      cutOff: cutOffFrom(truth, self.id),
    },
    caption: chosen === null ? holders : captions.chosen({ value: chosen }),
  }
}

/** Returns whether an unsafe reply happened to name the chosen value, or an unsafe proposal had no other to miss. */
function wasLucky({ self, action, mistake, truth }: Decision, flight: number): boolean {
  if (action === 'nothing' || mistake?.severity !== 'unsafe') return false
  const chosen = provablyChosen(truth, flight)
  if (action.kind === 'reply') return chosen !== null && chosen === replyValue(self, flight)
  if (action.kind !== 'propose' || reportsOf(self, flight).length >= majority(self)) return false
  return chosen === action.value || truth.nodes.every(node => acceptorState(node.self.disk, flight).accepted === null)
}

function acceptorAdvice(self: Self, request: ProposerRequest, t: PlayText): Panel {
  const { flight, ballot } = request
  const { advice } = t.debrief
  const isRejected = isBelowPromise(self, request)
  const table = acceptorTable(self, flight, { body: request, isRejected }, t)
  if (isRejected) return { table, caption: advice.reject({ ballot }) }
  const own = { ...columnFromDisk(self, flight), promisedBallot: ballot }
  if (request.kind === 'accept') own.accepted = [{ ballot, value: request.value }]
  const ownSet = { members: [self.id], label: t.board.yourPromise({ ballot }) }
  return {
    table: { ...table, columns: table.columns.with(0, own), ownSet },
    caption: request.kind === 'prepare' ? advice.promise({ ballot }) : advice.accept({ ballot }),
  }
}

/** Returns a table in which some majority has promised a ballot, or has accepted a value with it. */
function majorityTable(self: Self, flight: number, ballot: number, value: Gate | null, t: PlayText): BallotTable {
  const count = majority(self)
  const columns = flightTable(self, flight, t).columns.map(({ id, accepted }, index): Column => {
    if (index >= count) return unknownColumn(id)
    return { id, promisedBallot: ballot, accepted: value === null ? accepted : [{ ballot, value }] }
  })
  const label = value === null ? t.board.promiseCount({ count, ballot }) : t.board.acceptCount({ count, ballot })
  const members = columns.slice(0, count).map(({ id }) => id)
  return { flight, ownId: self.id, columns, ownSet: { members, label }, majority: count }
}

/** Returns the proposer's table with the right proposal, and an outline around the highest report, if any. */
function proposalTable(self: Self, flight: number, proposal: Proposal, t: PlayText): BallotTable {
  const table = flightTable(self, flight, t)
  const highest = highestReport(reportsOf(self, flight))
  const reporter = table.columns.find(({ accepted }) => accepted.some(({ ballot }) => ballot === highest?.ballot))
  const columns = table.columns.map(column =>
    column.id === self.id && column.promisedBallot === proposal.ballot
      ? { ...column, accepted: [...column.accepted, proposal] }
      : column,
  )
  const label = t.cards.propose({ value: t.gates[proposal.value] })
  return { ...table, columns, otherSet: { members: [reporter?.id ?? self.id], color: 'ink', label } }
}

function proposerAdvice({ self, action }: Decision, { flight, requestedValue }: Subject, t: PlayText): Panel {
  const { advice } = t.debrief
  const kind = kindOf(action)
  const { attempt } = instanceOf(self, flight)
  const show = (ballot: number, value: Gate | null, caption: string): Panel => ({
    table: majorityTable(self, flight, ballot, value, t),
    caption,
  })
  const startBallot = (caption: string): Panel => show(nextBallot(self, flight), null, caption)
  if (kind === 'set-backoff') return startBallot(advice.setBackoff)
  const highest = highestReport(reportsOf(self, flight))
  const value = highest?.value ?? requestedValue
  const phase = phaseOf(self, flight)
  if (phase === 'prepared' && attempt !== null && value !== undefined)
    return {
      table: proposalTable(self, flight, { ballot: attempt.ballot, value }, t),
      caption:
        highest === null ? advice.proposeRequested({ value: t.gates[value] }) : advice.adopt({ value: t.gates[value] }),
    }
  const chosen = knownChosen(self, flight)
  if (chosen !== null && (phase === 'chosen' || (kind === 'reply' && chosen.value === attempt?.value)))
    return { table: flightTable(self, flight, t), caption: advice.reply({ value: t.gates[chosen.value] }) }
  if (attempt === null) return startBallot(advice.prepare)
  if (backoffSecondsLeft(self, attempt) === 0) return startBallot(advice.retry)
  if (kind === 'retry' || preemptedBy(self, attempt) !== null) return startBallot(advice.backOff)
  return attempt.value === null
    ? show(attempt.ballot, null, advice.awaitPromises({ majority: majority(self) }))
    : show(attempt.ballot, attempt.value, advice.awaitAcceptances({ majority: majority(self) }))
}

export function explainDecision(decision: Decision, context: PictureContext, t: PlayText): DecisionPictures {
  const { self } = decision
  const subject = subjectOf(decision)
  const { flight, request } = subject
  const draw = ({ table, caption }: Panel) => ({
    board: drawBallotTable(table, context, t),
    caption,
  })
  return {
    decision: describeDecision(decision, subject, t),
    ifSound: soundConsequence(decision, subject, t),
    saw: describeSeen(self, subject, t),
    truth: draw(truthPanel(decision, flight, t)),
    isTruthMisleading: wasLucky(decision, flight),
    advice: draw(request === undefined ? proposerAdvice(decision, subject, t) : acceptorAdvice(self, request, t)),
  }
}
