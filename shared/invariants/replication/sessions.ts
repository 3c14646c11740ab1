import type { Claim, Judge } from '../../sim/model/claim.ts'
import type { FactNo, Json, SimMs } from '../../sim/model/types.ts'
import { foldsOf } from '../common/observed.ts'
import type { OwnWords, Shows } from '../common/observed.ts'
import { entryOf, setEntry } from '../common/table.ts'
import type { Table } from '../common/table.ts'
import { trials } from '../common/trials.ts'
import { seconds } from '../common/words.ts'
import { capital } from '../../i18n/format.ts'
import { compareVersions } from './session-step.ts'
import type { SessionStep, Version } from './session-step.ts'
import { chainsEndingWith } from './session-chains.ts'
import type { Chain, SeenStep } from './session-chains.ts'

const versionWords = (version: Json | undefined): string =>
  Array.isArray(version) ? (version.length === 0 ? 'none' : version.join('-')) : String(version)

/** For each session and object the newest version of one kind of step, and the first fact that showed it. */
interface State {
  newest: Table<{ version: Version; fact: FactNo; atMs: SimMs }>
  /** The last steps of all sessions, for the guarantees about writes. */
  recent: SeenStep[]
}

/** Reports the first chain whose reader found the write, and then did not find its cause. */
function judgeChains(chains: readonly Chain[], judge: Judge): void {
  const broken = chains.find(({ cause, readOfCause }) => compareVersions(readOfCause.version, cause.version) < 0)
  if (broken === undefined) return
  const { cause, write, readOfWrite, readOfCause } = broken
  const { session: reader, key, version, atMs } = readOfCause
  judge.breach(
    `${reader} ${key} ${versionWords(version as Json)} after ${write.key} ${versionWords(write.version as Json)}`,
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

interface Rule {
  words: string
  prevention: string
  /** A step of this kind is kept in mind ... */
  first: SessionStep['kind']
  /** ... and compared with each later one of this kind. */
  then: SessionStep['kind']
}

/**
 * One guarantee: a later step never has an older version than an earlier one, nor the same if it made it. Those about
 * writes hold across objects too (`session-chains.ts`). Bounded time a fact; memory for each session and object.
 */
const guarantee =
  ({ words, prevention, first, then }: Rule) =>
  (steps: Shows<SessionStep>, own: OwnWords = {}): Claim<State> => ({
    words,
    severity: 'severe',
    concept: 'session guarantees',
    prevention,
    ...own,
    init: () => ({ newest: {}, recent: [] }),
    folds: foldsOf(steps, (state, { session, key, kind, version }, fact, judge) => {
      const place = JSON.stringify([session, key])
      const newest = entryOf(state.newest, place)
      const ahead = newest === undefined ? -1 : compareVersions(newest.version, version)
      if (kind === then && newest !== undefined && (ahead > 0 || (ahead === 0 && kind === 'wrote'))) {
        judge.breach(
          `${session} ${key} ${versionWords(version as Json)} after ${versionWords(newest.version as Json)}`,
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
      if (kind === first && (newest === undefined || ahead < 0))
        state.newest[place] = { version, fact: fact.n, atMs: fact.atMs }
      if (then === 'wrote')
        judgeChains(
          chainsEndingWith(state.recent, { session, key, kind, version, fact: fact.n, atMs: fact.atMs }, first),
          judge,
        )
    }),
    // A step that must not fall behind one of before, of an object of which more than one version was seen.
    trials: trials<{ sessions: Table<true>; first: Table<Version>; changed: Table<true>; recent: SeenStep[] }>({
      init: () => ({ sessions: {}, first: {}, changed: {}, recent: [] }),
      folds: foldsOf(steps, (state, { session, key, kind, version }, fact) => {
        const place = JSON.stringify([session, key])
        const seen = entryOf(state.first, key)
        if (seen === undefined) setEntry(state.first, key, version)
        else if (compareVersions(seen, version) !== 0) setEntry(state.changed, key, true)
        const isChanged = kind === 'wrote' || Object.hasOwn(state.changed, key)
        if (kind === then && isChanged && Object.hasOwn(state.sessions, place)) state.tried++
        const step = { session, key, kind, version, fact: fact.n, atMs: fact.atMs }
        if (then === 'wrote' && chainsEndingWith(state.recent, step, first).length > 0) state.tried++
        if (kind === first) state.sessions[place] = true
      }),
    }),
    sentence(v) {
      const version = versionWords(v['version'])
      const newest = versionWords(v['newest'])
      if ('reader' in v)
        return (
          capital(`${v['session']} ${first} version ${newest} of ${v['key']} and then wrote ${v['written']}. `) +
          capital(
            `${v['reader']} read that write, and then the older version ${version} of ${v['key']} at ${seconds(v['atMs'])}.`,
          )
        )
      const later =
        then === 'read'
          ? `then read the older version ${version}`
          : version === newest
            ? 'then made that same version by a write'
            : `then wrote the older version ${version}`
      return capital(
        `${v['session']} ${first} version ${newest} of ${v['key']} at ${seconds(v['newestMs'])} and ${later} at ${seconds(v['atMs'])}.`,
      )
    },
  })

/**
 * The session guarantees of Terry and others ("Session guarantees for weakly consistent replicated data", 1994), for
 * missions whose answers carry the version that was read or made, in one order for each object. What an answer does not
 * tell, such as that a write was lost, is for the check of whole histories.
 */
export const readYourWrites = guarantee({
  words: 'A session never reads an older version than it has written.',
  first: 'wrote',
  then: 'read',
  prevention: 'Remember the version of your last write, and read only from a copy that has it.',
})

/** See `readYourWrites`. */
export const monotonicReads = guarantee({
  words: 'A session never reads an older version than it has read.',
  first: 'read',
  then: 'read',
  prevention: 'Remember the newest version that you read, and read only from a copy that has it.',
})

/** See `readYourWrites`. */
export const monotonicWrites = guarantee({
  words: 'Each write of a session comes after its earlier writes, for every reader.',
  first: 'wrote',
  then: 'wrote',
  prevention: 'Let a copy take a write only when it has the earlier writes of that session.',
})

/** See `readYourWrites`. */
export const writesFollowReads = guarantee({
  words: 'Each write of a session comes after what the session had read, for every reader.',
  first: 'read',
  then: 'wrote',
  prevention: 'Let a copy take a write only when it has what its session had read before.',
})
