// The session guarantees of Terry et al. ("Session guarantees for weakly consistent replicated data", 1994). They apply
// to missions whose replies carry the version that was read or written, with a total order of versions per object.
// Anomalies that the versions do not reveal, such as a lost write, are left to the linearizability checker.

import type { InvariantCheck, InvariantReporter } from '../../sim/model/invariant.ts'
import type { FactNo, Json, SimMs } from '../../sim/model/types.ts'
import { createEventHandlers, defineCoverage } from '../common/extractors.ts'
import type { Extractor } from '../common/extractors.ts'
import { getEntry, setEntry } from '../common/json-map.ts'
import type { JsonMap } from '../common/json-map.ts'
import { compareVersions } from './session-step.ts'
import type { ObjectVersion, SessionStep } from './session-step.ts'

const formatVersion = (version: Json | undefined): string =>
  Array.isArray(version) ? (version.length === 0 ? 'none' : version.join('-')) : String(version)

/** Per session and object: the newest version in one kind of operation, and the first fact that reported it. */
interface State {
  newest: JsonMap<{ version: ObjectVersion; fact: FactNo; atMs: SimMs }>
  /** The most recent operations of all sessions, for the cross-object checks of writes. */
  recent: RecordedStep[]
}

/** Reports the first chain whose reader saw the write but then missed its cause. */
function checkChains(chains: readonly CrossObjectChain[], checker: InvariantReporter): void {
  const violating = chains.find(({ cause, readOfCause }) => compareVersions(readOfCause.version, cause.version) < 0)
  if (violating === undefined) return
  const { cause, write, readOfWrite, readOfCause } = violating
  const { session: reader, key, version, atMs } = readOfCause
  checker.reportViolation(
    `${reader} ${key} ${formatVersion(version as Json)} after ${write.key} ${formatVersion(write.version as Json)}`,
    [cause.fact, write.fact, readOfWrite.fact, readOfCause.fact].toSorted((a, b) => a - b),
    {
      session: cause.session,
      key,
      newest: cause.version as Json,
      written: write.key,
      reader,
      version: version as Json,
      atMs,
    },
  )
}

interface GuaranteeSpec {
  /** The kind of operation whose newest version is remembered. */
  first: SessionStep['kind']
  /** The kind of later operation that is compared with that version. */
  then: SessionStep['kind']
}

/**
 * Builds the invariant for one session guarantee: a later operation never has an older version than an earlier one, and
 * a later write never has the same version. The guarantees about writes also hold across objects (see
 * `chainsEndingWith`). Bounded time per fact; stores one entry per session and object.
 */
const guarantee =
  ({ first, then }: GuaranteeSpec) =>
  (steps: Extractor<SessionStep>): InvariantCheck<State> => ({
    severity: 'severe',
    init: () => ({ newest: {}, recent: [] }),
    folds: createEventHandlers(steps, (state, { session, key, kind, version }, fact, checker) => {
      const sessionKey = JSON.stringify([session, key])
      const newest = getEntry(state.newest, sessionKey)
      const comparison = newest === undefined ? -1 : compareVersions(newest.version, version)
      if (kind === then && newest !== undefined && (comparison > 0 || (comparison === 0 && kind === 'wrote'))) {
        checker.reportViolation(
          `${session} ${key} ${formatVersion(version as Json)} after ${formatVersion(newest.version as Json)}`,
          [newest.fact, fact.n],
          {
            session,
            key,
            version: version as Json,
            atMs: fact.atMs,
            newest: newest.version as Json,
            newestMs: newest.atMs,
          },
        )
      }
      if (kind === first && (newest === undefined || comparison < 0))
        state.newest[sessionKey] = { version, fact: fact.n, atMs: fact.atMs }
      if (then === 'wrote')
        checkChains(
          chainsEndingWith(state.recent, { session, key, kind, version, fact: fact.n, atMs: fact.atMs }, first),
          checker,
        )
    }),
    // Exercised by an operation that an earlier one of its session constrains, if it is a write or its object has had
    // several versions. A completed cross-object chain also counts.
    coverage: defineCoverage<{
      sessions: JsonMap<true>
      first: JsonMap<ObjectVersion>
      changed: JsonMap<true>
      recent: RecordedStep[]
    }>({
      init: () => ({ sessions: {}, first: {}, changed: {}, recent: [] }),
      folds: createEventHandlers(steps, (state, { session, key, kind, version }, fact) => {
        const sessionKey = JSON.stringify([session, key])
        const firstVersion = getEntry(state.first, key)
        if (firstVersion === undefined) setEntry(state.first, key, version)
        else if (compareVersions(firstVersion, version) !== 0) setEntry(state.changed, key, true)
        const isChanged = kind === 'wrote' || Object.hasOwn(state.changed, key)
        if (kind === then && isChanged && Object.hasOwn(state.sessions, sessionKey)) state.exercisedCount++
        const step = { session, key, kind, version, fact: fact.n, atMs: fact.atMs }
        if (then === 'wrote' && chainsEndingWith(state.recent, step, first).length > 0) state.exercisedCount++
        if (kind === first) state.sessions[sessionKey] = true
      }),
    }),
  })

/** Checks read-your-writes: a session never reads an older version than it has written. */
export const readYourWrites = guarantee({ first: 'wrote', then: 'read' })

/** Checks monotonic reads: a session never reads an older version than it has already read. */
export const monotonicReads = guarantee({ first: 'read', then: 'read' })

/** Checks monotonic writes: every reader sees a session's writes in the order in which they were made. */
export const monotonicWrites = guarantee({ first: 'wrote', then: 'wrote' })

/** Checks writes-follow-reads: every reader sees a session's write ordered after what the session had read. */
export const writesFollowReads = guarantee({ first: 'read', then: 'wrote' })

// The cross-object part of monotonic writes and writes-follow-reads (Terry et al., 1994): a write must not be visible
// without what its session wrote, or read, before it. For example, Ana reads a question and writes an answer. If Ben
// reads the answer, he must then find the question too. This part finds such chains of four operations among the most
// recent ones.

/** Number of recent operations retained. A chain that spans more is not detected. */
const RECENT_STEPS_MAX = 64

type RecordedStep = SessionStep & { fact: FactNo; atMs: SimMs }

/**
 * One session performed `cause` and then `write` on another object. A second session read that write and then the first
 * object.
 */
interface CrossObjectChain {
  cause: RecordedStep
  write: RecordedStep
  readOfWrite: RecordedStep
  readOfCause: RecordedStep
}

/**
 * Appends `step` to `recent`, and returns the chains that `step` completes. `first` selects whether their `cause` is a
 * read or a write. The completing step may be the chain's write, because a version can be read before its writer gets a
 * reply.
 */
function chainsEndingWith(recent: RecordedStep[], step: RecordedStep, first: SessionStep['kind']): CrossObjectChain[] {
  recent.push(step)
  if (recent.length > RECENT_STEPS_MAX) recent.shift()
  const chains: CrossObjectChain[] = []
  const isRead = step.kind === 'read'
  for (const readOfWrite of recent) {
    const { session, key, kind, version } = readOfWrite
    if (kind !== 'read' || (isRead && (session !== step.session || key === step.key))) continue
    const write = (isRead ? recent : [step]).find(
      candidate =>
        candidate.kind === 'wrote' && candidate.key === key && compareVersions(candidate.version, version) === 0,
    )
    if (write === undefined || write.session === session) continue
    for (const readOfCause of isRead ? [step] : recent) {
      if (readOfCause.kind !== 'read' || readOfCause.session !== session) continue
      if (readOfCause.key === key || readOfCause.fact <= readOfWrite.fact) continue
      for (const cause of recent) {
        if (cause.fact >= Math.min(write.fact, readOfWrite.fact)) break
        if (cause.kind === first && cause.session === write.session && cause.key === readOfCause.key)
          chains.push({ cause, write, readOfWrite, readOfCause })
      }
    }
  }
  return chains
}
