// The script of the demo class: the first lesson, from its lobby to the chart after round 2. Between two moments the
// class runs in real time, and a jump runs the same ticks as fast as possible. The simulated students and the rounds
// draw from one seed, so every cluster but the visitor's takes the same course on every visit.

import { isDeepStrictEqual, nextTurn } from '#platform'
import { seatOf } from '#shared/classroom/seats.ts'
import type { CuePosition } from '#shared/classroom/lesson/plan.ts'
import { isSafe } from '#shared/sim/model/results.ts'
import type { ResultPart } from '#shared/classroom/lesson/slides.ts'
import { questionOn } from '#shared/review/story/class-stories.ts'
import { formatStoredStory, STORY_BATCHES } from '#shared/review/story/stored-story.ts'
import { cueAt, cuePositionsOf } from '#shared/lesson/plans/cues.ts'
import { firstLesson } from '#shared/lesson/plans/presets.ts'
import { missionRegistry } from '#shared/missions/registry.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { SimMs } from '#shared/sim/model/types.ts'
import { DEMO_MISSION_ID, DEMO_STUDENT_COUNT, MOMENTS } from '#shared/wire/demo.ts'
import type { Culprit, DemoKeys, DemoResponse, Moment, TourStatus } from '#shared/wire/demo.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import type { Cluster } from '../round/cluster/cluster.ts'
import { TICK_MS } from './clock.ts'
import { DemoClass } from './demo-class.ts'
import type { DemoClassOptions } from './demo-class.ts'
import { Views } from './views.ts'
import { activeRequests, preconditions } from '#shared/missions/quorum-store/protocol.ts'
import type { Self as QuorumStoreSelf } from '#shared/missions/quorum-store/state.ts'

/** Chosen so that the tour's sentences are true: see test/server/demo/tour.test.ts. */
export const TOUR_SEED = 2

/** In the lobby a student joins at every tick, and the full class stays on screen for this many more. */
const FULL_LOBBY_TICKS = 30
/** How long before the lesson's partition the second step begins, and the round waits for the visitor's press. */
const BEFORE_PARTITION_MS = { healthy: 20_000, waiting: 500 }
/**
 * The shortest pause before the partition. It exceeds every interval that the class measures in wall time, so that the
 * round continues in the same way however long the visitor has waited.
 */
const PAUSE_MS_MIN = 6_000
/** The time in which all simulated students have voted. */
const VOTING_MS = 13_000
/** No jump takes longer, in the class's time. */
const JUMP_MS_MAX = 20 * 60_000
/** Moments that are so close to the previous one that the views can follow a jump. */
const NEAR_MOMENTS: readonly Moment[] = ['split', 'answer', 'story', 'whatIf', 'replay']

/** Tells the Partition button from a partition whose sides the visitor chose. */
const PARTITION_BUTTON_PARAMS = { side: ['leaders-minority'] }

/** The commands of a debrief, after which the tour can continue. */
const DISCUSSION_COMMANDS: readonly InstructorCommand['kind'][] = [
  'ask',
  'vote-again',
  'close-question',
  'dismiss',
  'session-go',
  'show',
  'blank',
]

export interface TourOptions extends DemoClassOptions {
  onStatus(status: TourStatus): void
}

const [FIRST_ROUND, SECOND_ROUND] = cuePositionsOf(firstLesson).filter(position => {
  const cue = cueAt(firstLesson, position)
  return cue?.kind === 'round' && cue.isPractice !== true
})

const resultCue = (part: ResultPart): CuePosition | undefined =>
  cuePositionsOf(firstLesson).find(position => {
    const cue = cueAt(firstLesson, position)
    return cue?.kind === 'result' && cue.part === part
  })

export class Tour {
  readonly demo: DemoClass
  readonly views: Views
  readonly #options: TourOptions
  #status: TourStatus = {
    moment: 'lobby',
    isJumping: false,
    isOnScript: true,
    visitor: null,
    hasVisitorReplied: false,
    culprit: null,
    safeCounts: [],
  }
  #target: Moment = 'lobby'
  #isVisitorPlaying = true
  #fullLobbyTicks = 0
  #lastFrame = 0
  #isNextFrameDue = false

  constructor(options: TourOptions) {
    this.#options = options
    this.demo = new DemoClass(options)
    this.views = new Views(this.demo.session, (message, deliver) => this.#intercept(message, deliver))
  }

  get status(): TourStatus {
    return this.#status
  }

  async open(): Promise<DemoKeys> {
    const keys = await this.demo.open()
    await this.demo.command({ kind: 'session', plan: firstLesson })
    this.#update({})
    return keys
  }

  /** Makes the next `advance` jump to a moment, unless it has passed. */
  goTo(moment: Moment): void {
    if (MOMENTS.indexOf(moment) > MOMENTS.indexOf(this.#target)) this.#target = moment
  }

  /** Makes the next `advance` show the next frame, if the tour is at the story. */
  continueStory(): void {
    this.#isNextFrameDue = this.#status.moment === 'story'
  }

  setVisitorPlaying(isOn: boolean): void {
    this.#isVisitorPlaying = isOn
  }

  async respond(path: string): Promise<DemoResponse> {
    // The projector view would otherwise flicker through the skipped time.
    await this.views.resumed
    return this.demo.respond(path)
  }

  /** Performs the requested jump and resolves to true, or else advances by one tick. Calls must not overlap. */
  async advance(): Promise<boolean> {
    if (this.#target !== this.#status.moment && this.#status.isOnScript) {
      await this.#jumpTo(this.#target)
      return true
    }
    if (this.#isNextFrameDue && this.#status.moment === 'story') await this.#showNextFrame()
    await this.#tick(this.#isVisitorPlaying)
    if (this.#status.moment === 'lobby' && this.views.areConnected) await this.#fillLobby()
    if (this.#status.isOnScript) this.#followClass()
    return false
  }

  #update(changes: Partial<TourStatus>): void {
    this.#status = { ...this.#status, ...changes }
    this.#options.onStatus(this.#status)
  }

  #isBefore(moment: Moment): boolean {
    return MOMENTS.indexOf(this.#status.moment) < MOMENTS.indexOf(moment)
  }

  // Real time.

  async #fillLobby(): Promise<void> {
    if (this.demo.students.length < DEMO_STUDENT_COUNT) await this.demo.addStudent()
    else if (++this.#fullLobbyTicks === FULL_LOBBY_TICKS) this.goTo('request')
  }

  async #showNextFrame(): Promise<void> {
    this.#isNextFrameDue = false
    // The visitor can also step through the story in the instructor view.
    const slide = this.demo.session.record.shown?.slide
    const frame = slide?.kind === 'result' && slide.part === 'story' ? (slide.frame ?? 0) + 1 : 0
    if (frame < this.#lastFrame) await this.#showFrame(frame)
    else this.goTo('whatIf')
  }

  #showFrame(frame: number): Promise<void> {
    return this.demo.command({ kind: 'show', slide: { kind: 'result', part: 'story', frame } })
  }

  /** Moves the tour on when the class reaches the next moment by itself. */
  #followClass(): void {
    const { moment } = this.#status
    if (moment === 'request' && this.#isWaitingForPartition) this.goTo('healthy')
    if (moment === 'split' && this.#findCulprit() !== null) this.goTo('violation')
    if (moment === 'violation' && this.demo.session.record.phase === 'debrief') this.goTo('vote')
  }

  /**
   * Notes what the visitor does. The Partition button releases the lesson's partition, so that the round stays the
   * same. Other commands take effect as usual, and most of them make the class leave the script.
   */
  async #intercept(message: BrowserMessage, deliver: () => Promise<void>): Promise<'delivered' | 'taken'> {
    const { session } = this.demo
    if (message.type === 'act' && message.body.action.kind.startsWith('reply-'))
      this.#update({ hasVisitorReplied: true })
    const command = message.type === 'command' ? message.body.command : null
    const isPartition =
      command?.kind === 'fault' &&
      command.cluster === null &&
      isDeepStrictEqual(command.params, PARTITION_BUTTON_PARAMS)
    if (isPartition && this.#status.isOnScript && this.#isBefore('split')) {
      this.goTo('split')
      return 'taken'
    }
    await deliver()
    if (command !== null && !(session.record.phase === 'debrief' && DISCUSSION_COMMANDS.includes(command.kind)))
      this.#update({ isOnScript: false })
    return 'delivered'
  }

  async #tick(isVisitorPlaying: boolean): Promise<void> {
    await this.demo.tick(isVisitorPlaying)
    const mustWait = this.#status.isOnScript && this.#isBefore('split') && this.#isWaitingForPartition
    if (mustWait && this.demo.session.round?.running === true) await this.demo.command({ kind: 'pause' })
  }

  // The state of the class.

  get #clusters(): readonly Cluster[] {
    return this.demo.session.round?.clusters ?? []
  }

  /** The time left until the round's first partition. Infinity outside a round. */
  get #untilPartitionMs(): SimMs {
    const steps = this.#clusters[0]?.plans.flatMap(plan => plan.steps) ?? []
    const atMs = steps.find(step => step.do === 'fault' && step.type === 'partition')?.atMs ?? Infinity
    return atMs - (this.demo.session.round?.elapsedMs ?? 0)
  }

  get #isWaitingForPartition(): boolean {
    return this.#untilPartitionMs <= BEFORE_PARTITION_MS.waiting
  }

  get #visitorSeat(): { cluster: Cluster; seat: number } {
    const { session, students } = this.demo
    const place = seatOf(session.record, students[0]?.id ?? '') ?? fail('the visitor has no seat')
    return { cluster: this.#clusters[place.cluster] ?? fail('no round is running'), seat: place.seat }
  }

  /** Returns the first node outside the visitor's cluster whose stale read is the incident in the live panel. */
  #findCulprit(): Culprit | null {
    const ownCluster = this.#visitorSeat.cluster
    for (const cluster of this.#clusters) {
      if (cluster === ownCluster) continue
      const incident = cluster.results.incidents.best()
      if (!incident?.node || !incident.complaint || incident.mistake?.code !== 'earlyRead') continue
      const { recordingId } = this.demo.session.record.playing?.clusters[cluster.index] ?? fail('no round is running')
      return { cluster: cluster.header.cluster, node: incident.node, recordingId, incidentId: incident.id }
    }
    return null
  }

  // Jumps.

  async #jumpTo(target: Moment): Promise<void> {
    const moments = MOMENTS.slice(MOMENTS.indexOf(this.#status.moment) + 1, MOMENTS.indexOf(target) + 1)
    const hasArrived = target === 'violation' && moments.length === 1 && this.#findCulprit() !== null
    const isFar = !hasArrived && !moments.every(moment => NEAR_MOMENTS.includes(moment))
    if (isFar) this.views.suspend()
    this.#update({ isJumping: true })
    for (const moment of moments) {
      await this.#reach(moment, target)
      // The page learns only of the last moment.
      this.#status = { ...this.#status, moment }
    }
    this.views.resume()
    this.#update({ isJumping: false })
  }

  /** Takes the class from the previous moment to this one. A jump past the debrief leaves out vote and story. */
  async #reach(moment: Moment, target: Moment): Promise<void> {
    const skipsDebrief = MOMENTS.indexOf(target) >= MOMENTS.indexOf('comparison')
    switch (moment) {
      case 'lobby':
        return
      case 'request':
        return this.#reachRequest()
      case 'healthy':
        return this.#runUntil(() => this.#untilPartitionMs <= BEFORE_PARTITION_MS.healthy)
      case 'split':
        await this.#runUntil(() => this.#isWaitingForPartition)
        await this.#runFor(PAUSE_MS_MIN)
        return this.demo.command({ kind: 'resume' })
      case 'violation':
        await this.#runUntil(() => this.#findCulprit() !== null)
        this.#status = { ...this.#status, culprit: this.#findCulprit() }
        return
      case 'vote':
        await this.#finishRound()
        return skipsDebrief ? undefined : this.#startVote()
      case 'answer':
        return skipsDebrief ? undefined : this.#discloseAnswer()
      case 'story':
        return skipsDebrief ? undefined : this.#startStory()
      case 'whatIf':
        return skipsDebrief ? undefined : this.#showFrame(this.#lastFrame)
      case 'comparison':
        await this.#startRound(SECOND_ROUND)
        return this.#finishRound()
      case 'replay':
        // The class stays on its chart, and the page opens the replay.
        return
    }
  }

  async #runUntil(isReached: () => boolean): Promise<void> {
    const { session, students } = this.demo
    // A bot stands in for a visitor who was idle.
    session.seats.returnToStudent(students[0]?.id ?? '')
    for (let ms = 0; !isReached(); ms += TICK_MS) {
      if (ms > JUMP_MS_MAX) fail('the demo class did not reach its next moment')
      await this.#tick(false)
    }
  }

  #runFor(ms: number): Promise<void> {
    const { clock } = this.#options
    const endMs = clock.nowMs + ms
    return this.#runUntil(() => clock.nowMs >= endMs)
  }

  #goToCue(position: CuePosition | undefined): Promise<void> {
    return this.demo.command({ kind: 'session-go', ...(position ?? fail('the first lesson lacks a cue of the tour')) })
  }

  async #startRound(position: CuePosition | undefined): Promise<void> {
    await this.#goToCue(position)
    await this.demo.command({ kind: 'start', chaos: true })
  }

  /** Starts round 1, and runs it until the visitor has a read to answer. */
  async #reachRequest(): Promise<void> {
    while (this.demo.students.length < DEMO_STUDENT_COUNT) await this.demo.addStudent()
    await this.#startRound(FIRST_ROUND)
    const { cluster, seat } = this.#visitorSeat
    const { sim, header } = cluster
    await this.#runUntil(() => {
      // The cast is safe because the lesson is that mission's.
      const requests = activeRequests(sim.self(seat) as QuorumStoreSelf)
      return requests.length === 1 && requests.every(preconditions['reply-value'])
    })
    this.#status = { ...this.#status, visitor: { cluster: header.cluster, node: header.nodes[seat] ?? '' } }
  }

  async #finishRound(): Promise<void> {
    const { session } = this.demo
    await this.#runUntil(() => session.record.phase === 'debrief')
    while (session.rounds.isClosing) await nextTurn()
    const safeCount = this.#clusters.filter(({ results }) => isSafe(results.result())).length
    this.#status = { ...this.#status, safeCounts: [...this.#status.safeCounts, safeCount] }
  }

  /**
   * Shows the chosen story's diagram and opens the vote on it, with the command that the instructor view would send.
   */
  async #startVote(): Promise<void> {
    const { session, stories } = this.demo
    await this.#goToCue(resultCue('cause'))
    // The views load the same stories meanwhile.
    this.views.resume()
    const mission = (await missionRegistry[DEMO_MISSION_ID]?.load()) ?? fail('the demo has no mission')
    const index = session.record.playing?.chosenStory ?? 0
    const round = { classId: session.id, round: session.record.round }
    const stored = []
    for (const batch of STORY_BATCHES)
      if (stored.length <= index) stored.push(...(await stories.read(round, session.record, batch)).stories)
    const story = formatStoredStory(stored[index] ?? fail('round 1 has no story'), mission)
    const question = questionOn(story, index)
    if (question !== null) await this.demo.command({ kind: 'ask', ...question })
    this.#lastFrame = story.steps.length - 1
  }

  /** Finishes the first and the second vote, as far as the visitor has not, and shows the answer. */
  async #discloseAnswer(): Promise<void> {
    const { demo } = this
    if (demo.session.record.question?.open === true) {
      await this.#runFor(VOTING_MS)
      if (demo.session.record.question?.first === undefined) {
        await demo.command({ kind: 'vote-again' })
        await this.#runFor(VOTING_MS)
      }
    }
    const { question } = demo.session.record
    if (question !== undefined && question.shows !== 'answer')
      await demo.command({ kind: 'close-question', disclosure: 'answer' })
    await this.#goToCue(resultCue('answer'))
  }

  async #startStory(): Promise<void> {
    if (this.demo.session.record.question !== undefined) await this.demo.command({ kind: 'dismiss' })
    await this.#goToCue(resultCue('story'))
  }
}
