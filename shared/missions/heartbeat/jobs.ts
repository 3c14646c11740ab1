// The work that depends on the failure detector. Every node is both a coordinator and a worker. As a coordinator, it
// sends each client's job to the next peer in turn, and replies when that peer returns the result. When its suspicion
// of a worker is confirmed, it cancels that worker's jobs and restarts them on the others, as MapReduce does (Dean and
// Ghemawat, 2004). The worker is not told, so a job may run more than once.

import type { Effects } from '../../sim/model/mission-model.ts'
import type { ClockMs, NodeId } from '../../sim/model/types.ts'
import { isConfirmed } from './quorum.ts'
import { DEADLINE_MS } from './state.ts'
import type { Assignment, HeartbeatTypes, JobMessage, Request, Self } from './state.ts'

export type Sender = Pick<Effects<HeartbeatTypes>, 'send'>

// The coordinator

/** Returns the latest attempt at a request's job, or undefined if the node has not sent it yet. */
export const assignmentOf = ({ memory }: Self, { operation }: Request): Assignment | undefined =>
  memory.assignments.find(({ job }) => job === operation.job)

/** Returns whether a request's job has not been sent yet, or has been cancelled. */
export const needsWorker = (self: Self, request: Request): boolean =>
  (assignmentOf(self, request)?.state ?? 'cancelled') === 'cancelled'

export const hasResult = (self: Self, request: Request): boolean => assignmentOf(self, request)?.state === 'done'

/** Returns the pending request that a result answers. Undefined if its attempt was cancelled, or its client is gone. */
export const requestAnsweredBy = (self: Self, from: NodeId, { job, attempt }: JobMessage): Request | undefined =>
  self.requests.find(request => {
    const assignment = request.operation.job === job ? assignmentOf(self, request) : undefined
    return assignment?.worker === from && assignment.attempt === attempt && assignment.state !== 'cancelled'
  })

/** Returns the attempts that are running at `worker` and whose clients still wait. */
export const runningAt = (self: Self, worker: NodeId): Assignment[] =>
  self.requests
    .flatMap(request => assignmentOf(self, request) ?? [])
    .filter(assignment => assignment.worker === worker && assignment.state === 'running')

/** Returns the next peer in round-robin order that is no confirmed suspect, or undefined if there is none. */
export function nextWorker(self: Self): NodeId | undefined {
  const workers = self.peers.filter(peer => !isConfirmed(self, peer))
  return workers.find(peer => peer > (self.memory.lastWorker ?? self.id)) ?? workers[0]
}

/** Sends a request's job to the next worker. Does nothing if there is none. */
export function dispatch(self: Self, request: Request, out: Sender): void {
  const worker = nextWorker(self)
  if (worker === undefined) return
  const { job } = request.operation
  const { attempt: previous = 0, stuckAt } = assignmentOf(self, request) ?? {}
  const attempt = previous + 1
  // Rebuilding the list from the pending requests also forgets the jobs of clients that have gone.
  const others = self.requests.flatMap(other => (other.operation.job === job ? [] : (assignmentOf(self, other) ?? [])))
  self.memory.assignments = [
    ...others,
    { job, attempt, worker, sentAtMs: self.clockMs, state: 'running', ...(stuckAt && { stuckAt }) },
  ]
  self.memory.lastWorker = worker
  out.send(worker, { kind: 'job', job, attempt })
}

/** Sends every job that needs a worker. */
export function dispatchAll(self: Self, out: Sender): void {
  for (const request of self.requests) if (needsWorker(self, request)) dispatch(self, request, out)
}

/** Sends a worker its running attempts again, in case a partition or a crash has lost them or their results. */
export function resendJobs(self: Self, worker: NodeId, out: Sender): void {
  for (const { job, attempt } of runningAt(self, worker)) out.send(worker, { kind: 'job', job, attempt })
}

/** Records a result. That of a cancelled attempt is not used, or suspecting every peer would cost nothing. */
export function recordResult(self: Self, from: NodeId, result: JobMessage): void {
  const assignment = self.memory.assignments.find(({ job }) => job === result.job)
  if (assignment === undefined) return
  if (requestAnsweredBy(self, from, result) !== undefined) assignment.state = 'done'
  else if (result.attempt < assignment.attempt) assignment.alsoRanAt = from
}

// The worker

/** Starts a job, unless that attempt is already running. A worker runs any number of jobs at once. */
export function startJob({ memory, clockMs, timings }: Self, coordinator: NodeId, { job, attempt }: JobMessage): void {
  if (memory.work.some(other => other.job === job && other.attempt === attempt)) return
  // A student at L0 may never return a result. Nobody waits for one that is older than the clients' deadline.
  memory.work = memory.work.filter(({ doneAtMs }) => clockMs - doneAtMs < DEADLINE_MS)
  memory.work.push({ job, attempt, coordinator, doneAtMs: clockMs + timings.jobMs })
}

/** Returns when the worker's oldest job is done, or null if it has none. */
export const nextJobDoneAtMs = ({ memory }: Self): ClockMs | null => memory.work[0]?.doneAtMs ?? null

export const hasFinishedJob = (self: Self): boolean => self.clockMs >= (nextJobDoneAtMs(self) ?? Infinity)

/** Sends the result of every finished job to its coordinator. */
export function returnResults({ memory, clockMs }: Self, out: Sender): void {
  for (const { coordinator, job, attempt, doneAtMs } of memory.work)
    if (doneAtMs <= clockMs) out.send(coordinator, { kind: 'result', job, attempt })
  memory.work = memory.work.filter(({ doneAtMs }) => doneAtMs > clockMs)
}
