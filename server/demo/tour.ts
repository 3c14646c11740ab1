// The script of the demo class: one round without planned faults. The visitor partitions it, and then answers a read on
// the small side. If that does no harm, a classmate makes the mistake instead. The story and the replay follow.
//
// The class's clock stands still whenever the tour waits for the visitor. The round and its simulated students draw
// from one seed, so the visitor's choices alone decide what happens, and not the time that they take.

import { isDeepStrictEqual, nextTurn } from '#platform'
import { TESTED_MS_MIN } from '#shared/analysis/round-result.ts'
import { seatOf } from '#shared/classroom/seats.ts'
import { fail } from '#shared/sim/model/assert.ts'
import type { Seed, SimMs } from '#shared/sim/model/types.ts'
import { WAIT_KIND, WARNED_KIND } from '#shared/sim/model/wait.ts'
import { DEMO_PARTITION_MS, DEMO_STUDENT_COUNT, MOMENTS } from '#shared/wire/demo.ts'
import type { Answer, DemoKeys, Moment, TourStatus, VisitorInputs } from '#shared/wire/demo.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { BrowserMessage } from '#shared/wire/parse.ts'
import { DemoClass } from './demo-class.ts'
import type { DemoClassOptions } from './demo-class.ts'
import { findIncident, findPartition, findStaleRead, pendingRequestsAt } from './observations.ts'
import type { Place } from './observations.ts'
import type { SimulatedStudent } from './students.ts'
import { Views } from './views.ts'

/**
 * The seed of the class, the time in its round at which the tour begins, and the seed that draws the partition's
 * sides. They put the visitor in the minority, with a stale read soon afterwards: see test/server/demo/tour.test.ts.
 */
const TOUR: { seed: Seed; startMs: SimMs; sidesSeed: Seed } = { seed: 615, startMs: 14_000, sidesSeed: 0 }

/** The time in which an answer reaches its client, and the views show the effect. */
const ANSWERED_MS = 3_000

/** What the instructor view's Partition button sends. */
const PARTITION: NonNullable<VisitorInputs['partition']> = {
  kind: 'fault',
  cluster: null,
  type: 'partition',
  params: { side: ['leaders-minority'] },
  durationMs: DEMO_PARTITION_MS,
}

/** The commands that leave the round's course as it is. The tour undoes a pause and a change of speed to go on. */
const HARMLESS_COMMANDS: readonly InstructorCommand['kind'][] = [
  'pause',
  'resume',
  'speed',
  'extend',
  'scores',
  'projector-faults',
  'blank',
  'message',
  'rename',
  'real-names',
  'shared-laptops',
]

/** By the kind of their action. */
const ANSWERS: { readonly [kind: string]: Answer } = {
  'reply-value': 'return',
  'write-back': 'writeBack',
  'reply-fail': 'fail',
  [WAIT_KIND]: 'wait',
}

export interface TourOptions extends Omit<DemoClassOptions, 'seed'> {
  onStatus(status: TourStatus): void
}

export class Tour {
  readonly demo: DemoClass
  readonly views: Views
  readonly #options: TourOptions
  #status: TourStatus = {
    moment: 'healthy',
    time: 'held',
    isOnScript: true,
    hasHealedEarly: false,
    inputs: {},
    visitor: { cluster: '', node: '' },
    partition: null,
    read: null,
    wasWarned: false,
    answer: null,
    incident: null,
    story: null,
  }
  #target: Moment = 'healthy'
  #isVisitorPlaying = false
  #answeredAtMs = 0
  #dueFrame: number | null = null

  constructor(options: TourOptions) {
    this.#options = options
    this.demo = new DemoClass({ ...options, seed: TOUR.seed })
    this.views = new Views(this.demo.session, message => this.#intercept(message))
  }

  get status(): TourStatus {
    return this.#status
  }

  /** Starts the round, and takes it to a moment with those of `inputs` that precede it. Returns the views' keys. */
  async open(moment: Moment = 'healthy', inputs: VisitorInputs = {}): Promise<DemoKeys> {
    const { demo } = this
    const keys = await demo.open()
    while (demo.students.length < DEMO_STUDENT_COUNT) await demo.addStudent()
    await demo.command({ kind: 'stand-in', afterS: 0 })
    await demo.command({ kind: 'brief' })
    await demo.command({ kind: 'start', chaos: false })
    await this.#runFor(TOUR.startMs)
    const { cluster, seat } = this.#visitorPlace
    this.#status = { ...this.#status, visitor: { cluster: cluster.header.cluster, node: cluster.sim.ids[seat] ?? '' } }
    await this.#jumpTo(moment, inputs)
    return keys
  }

  /** Makes the next `advance` jump to a moment, unless it has passed. */
  goTo(moment: Moment): void {
    if (MOMENTS.indexOf(moment) > MOMENTS.indexOf(this.#target)) this.#target = moment
  }

  /** Makes the next `advance` show a frame of the story, if there is one. */
  showFrame(frame: number): void {
    this.#dueFrame = frame
  }

  setVisitorPlaying(isOn: boolean): void {
    this.#isVisitorPlaying = isOn
  }

  /**
   * Performs the requested jump and resolves to true. Otherwise it advances by one tick, unless the tour waits for the
   * visitor. Calls must not overlap.
   */
  async advance(): Promise<boolean> {
    if (this.#status.isOnScript && this.#isBefore(this.#target)) {
      await this.#jumpTo(this.#target, {})
      return true
    }
    if (this.#dueFrame !== null) await this.#projectFrame(this.#dueFrame)
    if (this.#needsNormalPace) await this.#restorePace()
    if (this.#isHeld) await this.#options.clock.settle()
    else await this.#tick()
    const { moment, time } = this.#status
    if (moment === 'answered' && this.#options.clock.nowMs >= this.#answeredAtMs + ANSWERED_MS) this.goTo('violation')
    if (this.#isHeld !== (time === 'held')) this.#publishTime()
    return false
  }

  #update(changes: Partial<TourStatus>): void {
    this.#status = { ...this.#status, ...changes }
    this.#options.onStatus(this.#status)
  }

  #publishTime(): void {
    this.views.sendTime()
    this.#update({ time: this.#isHeld ? 'held' : 'running' })
  }

  #isBefore(moment: Moment): boolean {
    return MOMENTS.indexOf(this.#status.moment) < MOMENTS.indexOf(moment)
  }

  get #isHeld(): boolean {
    const { isOnScript, moment, read } = this.#status
    const isWaiting = moment === 'healthy' || moment === 'violation' || (read !== null && this.#isBefore('answered'))
    return isOnScript && (isWaiting || this.#isPaused)
  }

  get #isPaused(): boolean {
    const { record, round } = this.demo.session
    return record.phase === 'round' && round?.running === false
  }

  /**
   * Whether the script is about to run, which has another course at another speed. A pause lasts until the visitor
   * takes a step: presses Partition, or turns to their card.
   */
  get #needsNormalPace(): boolean {
    const { isOnScript, moment, partition } = this.#status
    const hasTakenStep = this.#isVisitorPlaying || moment === 'answered' || (moment === 'split' && partition === null)
    return isOnScript && (hasTakenStep || !this.#isHeld)
  }

  #placeOf(student: SimulatedStudent | undefined): Place {
    const { record, round } = this.demo.session
    const { cluster, seat } = seatOf(record, student?.id ?? '') ?? fail('the student has no seat')
    return { cluster: round?.clusters[cluster] ?? fail('no round is running'), seat }
  }

  get #visitorPlace(): Place {
    return this.#placeOf(this.demo.students[0])
  }

  // The visitor's inputs.

  /**
   * Notes what the visitor does, and returns the message that the class gets. Whatever the tour did not ask for takes
   * effect as usual, and makes the class leave the script unless it is harmless.
   */
  #intercept(message: BrowserMessage): BrowserMessage {
    const { isOnScript, read, answer } = this.#status
    if (!isOnScript || (message.type !== 'command' && message.type !== 'act')) return message
    if (message.type === 'command') {
      const { command } = message.body
      if (HARMLESS_COMMANDS.includes(command.kind)) return message
      const isPartitionButton =
        command.kind === 'fault' &&
        isDeepStrictEqual(command.params, PARTITION.params) &&
        (command.cluster ?? this.#visitorPlace.cluster.index) === this.#visitorPlace.cluster.index
      if (isPartitionButton && this.#isBefore('card'))
        return { ...message, body: { ...message.body, command: this.#acceptPartition(command) } }
    } else if (message.body.action.kind === WARNED_KIND) {
      this.#update({ wasWarned: true })
      return message
    } else if (read !== null && answer === null && Object.hasOwn(ANSWERS, message.body.action.kind)) {
      this.#acceptAnswer(message.body.action)
      return message
    }
    this.#update({ isOnScript: false })
    return message
  }

  /** Notes the visitor's partition. Returns it with the seed that puts their node in the minority. */
  #acceptPartition(command: typeof PARTITION): typeof PARTITION {
    const partition = { ...command, seed: TOUR.sidesSeed, model: this.#visitorPlace.cluster.index }
    if (this.#isBefore('split')) this.#update({ moment: 'split', inputs: { partition } })
    return partition
  }

  #acceptAnswer(action: VisitorInputs['action']): void {
    this.#answeredAtMs = this.#options.clock.nowMs
    this.#update({
      moment: 'answered',
      answer: ANSWERS[action?.kind ?? ''] ?? 'skip',
      inputs: { ...this.#status.inputs, ...(action && { action }) },
    })
  }

  // Time.

  async #tick(): Promise<void> {
    await this.demo.tick(this.#isVisitorPlaying && !this.#status.isOnScript)
    if (this.#status.isOnScript && this.#status.moment === 'split') this.#watchPartition()
  }

  /** Undoes the visitor's pause and change of speed. */
  async #restorePace(): Promise<void> {
    const { record, round } = this.demo.session
    if (record.phase === 'round' && round?.speed !== 1) await this.demo.command({ kind: 'speed', speed: 1 })
    if (this.#isPaused) await this.demo.command({ kind: 'resume' })
  }

  /** Notes the start of the partition, and then the visitor's read. It must be their only card. */
  #watchPartition(): void {
    const place = this.#visitorPlace
    const partition = findPartition(place.cluster)
    if (this.#status.partition === null) return partition === null ? undefined : this.#update({ partition })
    if (partition === null) return this.#update({ isOnScript: false, hasHealedEarly: true })
    const read = pendingRequestsAt(place).length === 1 ? findStaleRead(place) : null
    if (read !== null) this.#update({ read })
  }

  /** Fast-forwards until a condition holds. If the round ends first, the class has left the script. */
  async #runUntil(isReached: () => boolean): Promise<void> {
    while (this.#status.isOnScript && !isReached()) {
      if (this.demo.session.record.phase === 'round') await this.#tick()
      else this.#update({ isOnScript: false })
    }
  }

  #runFor(ms: number): Promise<void> {
    const { clock } = this.#options
    const endMs = clock.nowMs + ms
    return this.#runUntil(() => clock.nowMs >= endMs)
  }

  // Jumps.

  async #jumpTo(target: Moment, inputs: VisitorInputs): Promise<void> {
    this.#update({ time: 'jumping' })
    await this.#restorePace()
    while (this.#status.isOnScript && this.#isBefore(target)) await this.#reachNextMoment(inputs)
    this.#publishTime()
  }

  async #reachNextMoment({ partition = PARTITION, action }: VisitorInputs): Promise<void> {
    switch (this.#status.moment) {
      case 'healthy':
        return this.demo.command(this.#acceptPartition(partition))
      case 'split':
        await this.#runUntil(() => this.#status.read !== null)
        // The visitor can also answer without being asked to.
        return this.#isBefore('card') ? this.#update({ moment: 'card' }) : undefined
      case 'card':
        this.#acceptAnswer(action)
        if (action !== undefined) this.demo.students[0]?.act(action)
        return
      case 'answered':
        await this.#runUntilViolation()
        return this.#update({ moment: 'violation' })
      case 'violation':
        await this.#startStory()
        return this.#update({ moment: 'story' })
      case 'story':
      case 'replay':
        return this.#update({ moment: 'replay' })
    }
  }

  /** Runs until the visitor's answer has done harm or, if it does none, a classmate's has. */
  async #runUntilViolation(): Promise<void> {
    const { clock } = this.#options
    const { answer, read } = this.#status
    const own = this.#visitorPlace
    await this.#runUntil(() => clock.nowMs >= this.#answeredAtMs + ANSWERED_MS)
    if (answer === 'writeBack') {
      // The read ends with its old value if the partition heals before the client gives up.
      await this.#runUntil(() => !pendingRequestsAt(own).includes(read?.request ?? -1))
      await this.#runFor(ANSWERED_MS)
    }
    const place = findIncident(own) === null ? await this.#makeClassmateErr() : own
    const incident = place && findIncident(place)
    const recordingId = this.demo.session.record.playing?.clusters[place?.cluster.index ?? -1]?.recordingId
    if (incident === null || recordingId === undefined) this.#update({ isOnScript: false })
    else this.#update({ incident: { ...incident, recordingId, isOwn: place === own } })
  }

  /** Lets the next classmate with a stale read return it. Resolves to their place, or null if none gets such a read. */
  async #makeClassmateErr(): Promise<Place | null> {
    // A node with the same id as the visitor's would be mistaken for theirs.
    const classmates = this.demo.students.filter(student => this.#placeOf(student).seat !== this.#visitorPlace.seat)
    const findClassmate = () => classmates.find(student => findStaleRead(this.#placeOf(student)) !== null)
    await this.#runUntil(() => findClassmate() !== undefined || findPartition(this.#visitorPlace.cluster) === null)
    if (!this.#status.isOnScript) return null
    const classmate = findClassmate()
    if (classmate === undefined) {
      this.#update({ hasHealedEarly: true })
      return null
    }
    const place = this.#placeOf(classmate)
    classmate.act({ kind: 'reply-value', request: findStaleRead(place)?.request })
    await this.#runFor(ANSWERED_MS)
    return place
  }

  /** Ends the round, and projects the harm in its story. Only one mistake has done harm, so the story is about that. */
  async #startStory(): Promise<void> {
    const { session, stories } = this.demo
    // A shorter round would count as untested.
    await this.#runUntil(() => this.#visitorPlace.cluster.nowMs >= TESTED_MS_MIN)
    await this.demo.command({ kind: 'end' })
    await this.#runUntil(() => session.record.phase === 'debrief')
    while (session.rounds.isClosing) await nextTurn()
    const batch = await stories.read({ classId: session.id, round: session.record.round }, session.record, 'first')
    const story = batch.stories[0]
    if (story === undefined || story.cluster === null || story.incident === null)
      return this.#update({ isOnScript: false })
    const { steps } = story.content
    this.#status = { ...this.#status, story: { frame: 0, lastFrame: steps.length - 1 } }
    if (session.record.isProjectorBlank === true) await this.demo.command({ kind: 'blank', on: false })
    await this.#projectFrame(0)
  }

  async #projectFrame(frame: number): Promise<void> {
    const { story, isOnScript } = this.#status
    this.#dueFrame = null
    if (story === null || !isOnScript) return
    await this.demo.command({ kind: 'show', slide: { kind: 'result', part: 'story', frame } })
    this.#update({ story: { ...story, frame } })
  }
}
