// The challenge step of a class. Proposals are in memory only. A run is spent when its outcome is written to the class
// record, so one that fails or is cut off by a restart spends nothing.

import { logger } from '#platform'
import { parseSetting, versionOf } from '#shared/challenges/challenge.ts'
import type { Challenge } from '#shared/challenges/challenge.ts'
import { loadChallenge } from '#shared/challenges/registry.ts'
import type { ChallengeRecord, CommandOrigin } from '#shared/classroom/class-record.ts'
import { nameInGame } from '#shared/classroom/students.ts'
import {
  attemptsOf,
  clusterOfVoter,
  isSameChallenge,
  membersByCluster,
  recordRun,
  setChallengeClosed,
  shownChallengeOf,
} from '#shared/lesson/plans/challenge-step.ts'
import type { ChallengeKey } from '#shared/lesson/plans/challenge-step.ts'
import { backedBy, castVote, closingSettingOf, overviewOf } from '#shared/lesson/plans/proposals.ts'
import type { Ballot } from '#shared/lesson/plans/proposals.ts'
import type { ChallengeSetting } from '#shared/sim/model/challenge.ts'
import { getOrInsert } from '#shared/util/collections.ts'
import type { ChallengeOverview, ChallengeStatus, ClusterChallenge, Proposal } from '#shared/wire/challenge.ts'
import type { ServerError } from '#shared/wire/errors.ts'
import type { MessagesToClient, MessagesToServer } from '#shared/wire/messages.ts'
import { ParallelQueues } from '../infra/keyed-queues.ts'
import type { Connection } from '../round/connection.ts'
import type { UserRateLimits } from './attendance/user-rate-limits.ts'
import type { ChallengeRunner } from './challenge-runner.ts'
import { applyChange } from './commands/apply-change.ts'
import type { ClassContext } from './context.ts'

/** A class has only this many runs in the worker threads, so that other classes get their turns. */
const PARALLEL_RUNS_MAX = 2
/** The votes, runs and joins within this many ms share one update of the pages. */
const UPDATE_DELAY_MS = 50

type Dependencies = Pick<ClassContext, 'id' | 'record' | 'recordStore' | 'connections' | 'isServed' | 'changed'> & {
  readonly rateLimits: UserRateLimits
}

/** What the class record does not hold of one cluster. */
interface ClusterState {
  proposals: readonly Proposal[]
  /** `ended` never rejects. */
  running: { setting: ChallengeSetting; ended: Promise<void> } | null
  hasFailed: boolean
}

/** What the class record does not hold of its latest challenge. */
interface LiveChallenge {
  readonly key: ChallengeKey
  readonly challenge: Challenge
  readonly clusters: Map<string, ClusterState>
  /** The number of closing commands that wait for the last runs. */
  closingCount: number
}

/** The challenge on the class's screens. */
interface ShownChallenge {
  live: LiveChallenge
  stored: ChallengeRecord
  status: ChallengeStatus
}

const stateOf = ({ clusters }: LiveChallenge, cluster: string): ClusterState =>
  getOrInsert(clusters, cluster, () => ({ proposals: [], running: null, hasFailed: false }))

export class Challenges {
  readonly #context: Dependencies
  readonly #runner: ChallengeRunner
  readonly #queues = new ParallelQueues(PARALLEL_RUNS_MAX)
  /** The latest view that each page was sent, as JSON. */
  readonly #sentViews = new WeakMap<Connection, string>()
  #live: LiveChallenge | null = null
  #loading: Promise<void> | null = null
  #updateTimer: NodeJS.Timeout | null = null

  constructor(context: Dependencies, runner: ChallengeRunner) {
    this.#context = context
    this.#runner = runner
  }

  /** Takes a student's vote, and starts the run of a majority. Resolves to null, or to the reason for refusal. */
  async propose(student: string, vote: MessagesToServer['propose']): Promise<ServerError | null> {
    if (!(await this.#context.rateLimits.takeProposal(student))) return { code: 'too-many-requests' }
    await this.#load()
    // There must be no `await` from here on, or two votes could start the same run.
    const shown = this.#shown()
    if (shown?.status !== 'open' || shown.stored.missionId !== vote.missionId) return { code: 'challenge-closed' }
    const { live } = shown
    const setting = parseSetting(live.challenge, vote.setting)
    if (setting === null) return { code: 'invalid-setting' }
    const cluster = clusterOfVoter(this.#context.record, student)
    if (cluster === undefined) return { code: 'not-seated' }
    const ballot = this.#ballotOf(shown, cluster)
    if (!ballot.voters.includes(student)) return { code: 'not-seated' }
    const state = stateOf(live, cluster)
    if (state.running !== null) return { code: 'run-already-started' }
    const result = castVote(ballot, live.challenge.start, { student, run: vote.run, setting })
    if (!result.ok) return result.reason
    state.proposals = result.proposals
    state.hasFailed = false
    if (result.hasMajority) this.#startRun(live, cluster, vote.run, setting)
    this.update('soon')
    return null
  }

  /** Closes the challenge after its last runs, or opens it again. Resolves to null, or to the reason for refusal. */
  async setClosed(commandId: CommandOrigin, isClosed: boolean): Promise<ServerError | null> {
    await this.#load()
    const shown = this.#shown()
    if (shown === null) return { code: 'challenge-closed' }
    const { live } = shown
    const persist = () =>
      applyChange(this.#context, commandId, record => setChallengeClosed(record, live.key, isClosed))
    if (!isClosed) return persist()
    for (const [cluster, ballot] of shown.status === 'open' ? this.#ballotsOf(shown) : []) {
      const setting = stateOf(live, cluster).running === null ? closingSettingOf(ballot) : null
      if (setting !== null) this.#startRun(live, cluster, ballot.attempts.length + 1, setting)
    }
    live.closingCount++
    try {
      this.update()
      await Promise.all([...live.clusters.values()].flatMap(({ running }) => running?.ended ?? []))
      return this.#context.isServed ? await persist() : { code: 'unavailable' }
    } finally {
      live.closingCount--
      this.update()
    }
  }

  /** Returns what the projector view shows. Null if no challenge is shown, and while it loads. */
  overview(): ChallengeOverview | null {
    const shown = this.#shown()
    if (shown === null) void this.#load()
    return shown && overviewOf({ missionId: shown.stored.missionId, status: shown.status }, this.#ballotsOf(shown))
  }

  /** Sends each page its view of the shown challenge, if that has changed. With `soon`, it does so a moment later. */
  update(when?: 'soon'): void {
    if (shownChallengeOf(this.#context.record) === null || !this.#context.isServed) return
    if (when === undefined) return this.#sendViews()
    this.#updateTimer ??= setTimeout(() => {
      this.#updateTimer = null
      this.update()
    }, UPDATE_DELAY_MS)
  }

  /** Cancels the pending update. */
  dispose(): void {
    if (this.#updateTimer !== null) clearTimeout(this.#updateTimer)
  }

  /** Returns null if no challenge is shown, and until `#load` has resolved. */
  #shown(): ShownChallenge | null {
    const stored = shownChallengeOf(this.#context.record)
    const live = this.#live
    if (stored === null || live === null || !isSameChallenge(live.key, stored)) return null
    return { live, stored, status: stored.isClosed ? 'closed' : live.closingCount > 0 ? 'closing' : 'open' }
  }

  /** Loads the shown challenge, if necessary, and updates the pages. After a failure, the next call tries again. */
  async #load(): Promise<void> {
    const key = shownChallengeOf(this.#context.record)
    if (key === null || this.#shown() !== null) return
    await (this.#loading ??= loadChallenge(key.missionId).then(
      challenge => {
        this.#loading = null
        if (challenge === null) return
        this.#live = { key, challenge, clusters: new Map(), closingCount: 0 }
        this.update('soon')
      },
      (err: unknown) => {
        this.#loading = null
        logger.error({ class: this.#context.id, err }, 'Failed to load a challenge.')
      },
    ))
  }

  /** Returns the ballot of a cluster, without the votes of students who have left it. */
  #ballotOf({ live, stored }: ShownChallenge, cluster: string): Ballot {
    const { record, connections } = this.#context
    const ids =
      membersByCluster(record)
        .get(cluster)
        ?.map(({ id }) => id) ?? []
    return {
      proposals: backedBy(stateOf(live, cluster).proposals, ids),
      voters: ids.filter(id => connections.students.has(id)),
      attempts: attemptsOf(stored, versionOf(live.challenge), cluster),
    }
  }

  #ballotsOf(shown: ShownChallenge): Map<string, Ballot> {
    return new Map(this.#context.record.clusters.map(({ name }) => [name, this.#ballotOf(shown, name)]))
  }

  #startRun(live: LiveChallenge, cluster: string, number: number, setting: ChallengeSetting): void {
    const state = stateOf(live, cluster)
    const end = (isSpent: boolean): void => {
      // After a failure the proposals stay, so that one press tries again.
      Object.assign(state, { running: null, hasFailed: !isSpent, ...(isSpent && { proposals: [] }) })
      this.update('soon')
    }
    const ended = this.#run(live, cluster, number, setting).then(end, (err: unknown) => {
      logger.warn({ class: this.#context.id, err }, 'The run of a challenge failed.')
      end(false)
    })
    state.running = { setting, ended }
  }

  /** Computes and records a run. Resolves to whether it was recorded. */
  async #run(live: LiveChallenge, cluster: string, number: number, setting: ChallengeSetting): Promise<boolean> {
    const context = this.#context
    const { key, challenge } = live
    const isWanted = (): boolean => context.isServed && isSameChallenge(key, context.record.challenge)
    const attempt = await (this.#runner.find(challenge, setting) ??
      this.#queues.run(async () => (isWanted() ? this.#runner.run(challenge, setting) : null)))
    if (attempt === null || !isWanted()) return false
    const run = { version: versionOf(challenge), cluster, number, attempt }
    return (await context.recordStore.changeInBatch('challenge', record => recordRun(record, key, run))).ok
  }

  #sendViews(): void {
    const shown = this.#shown()
    if (shown === null) return void this.#load()
    const { record, connections } = this.#context
    const { live, stored, status } = shown
    const { missionId } = stored
    const ballots = this.#ballotsOf(shown)
    const names = new Map(record.students.map(({ id, name }) => [id, name]))
    const nameOf = (id: string): string => nameInGame(names.get(id) ?? '')
    this.#send([...connections.instructors.values()], 'challengeOverview', overviewOf({ missionId, status }, ballots))
    for (const [cluster, { proposals, voters, attempts }] of ballots) {
      const { running, hasFailed } = stateOf(live, cluster)
      const view: ClusterChallenge = {
        missionId,
        status,
        cluster,
        voters: voters.map(id => ({ id, name: nameOf(id) })),
        proposals: backedBy(proposals, voters).map(proposal => ({ ...proposal, authorName: nameOf(proposal.author) })),
        attempts,
        running: running?.setting ?? null,
        hasFailed,
      }
      const pages = voters.flatMap(id => connections.students.get(id) ?? [])
      this.#send(pages, 'challenge', view)
    }
  }

  #send<K extends 'challenge' | 'challengeOverview'>(pages: Connection[], type: K, view: MessagesToClient[K]): void {
    const json = JSON.stringify(view)
    for (const page of pages) {
      if (this.#sentViews.get(page) !== json) page.send(type, view)
      this.#sentViews.set(page, json)
    }
  }
}
