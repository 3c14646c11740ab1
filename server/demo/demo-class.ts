// A real `ClassSession` without a server: its store is in memory, its clock advances on request, and its students are
// simulated. Pages connect to it through message ports instead of WebSockets and HTTP.

import { language } from '#language'
import { deriveKeys, hashSecret, newSecret, missions } from '#platform'
import { createClassRecord } from '#shared/classroom/class-phases.ts'
import type { ClassRecord } from '#shared/classroom/class-record.ts'
import { suggestName } from '#shared/classroom/names.ts'
import { toRoster } from '#shared/classroom/students.ts'
import { encodeRecording } from '#shared/recording/format.ts'
import { formatStoredStory, STORY_RESOURCES } from '#shared/review/story/stored-story.ts'
import { draw } from '#shared/sim/engine/random.ts'
import { assert, fail } from '#shared/sim/model/assert.ts'
import type { Seed } from '#shared/sim/model/types.ts'
import type { ClusterChallenge } from '#shared/wire/challenge.ts'
import type { DemoKeys, DemoResponse } from '#shared/wire/demo.ts'
import { DEMO_CODE, DEMO_MISSION_ID } from '#shared/wire/demo.ts'
import { formatServerReason } from '#shared/wire/error-text.ts'
import type { ErrorBody } from '#shared/wire/errors.ts'
import { JOIN_ERROR_CODES } from '#shared/wire/messages.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import type { ClassWork } from '#shared/wire/work.ts'
import { ClassSession } from '../class/class-session.ts'
import { MemoryBudget } from '../class/resources/memory-budget.ts'
import { historyOf, roundsFor } from '../http/played-rounds.ts'
import { buildProjectorView } from '../http/projector.ts'
import { runInSlices } from '../infra/time-slices.ts'
import type { Connection } from '../round/connection.ts'
import { runStoryJob } from '../stories/jobs.ts'
import { StoryService } from '../stories/story-service.ts'
import type { ManualClock } from './clock.ts'
import { MemoryStore } from './memory-store.ts'
import { createSilentConnection, SimulatedStudent } from './students.ts'

export interface DemoClassOptions {
  /** Its timers must be installed. */
  clock: ManualClock
  seed: Seed
  title: string
}

const json = (value: unknown, status = 200): DemoResponse => ({ status, body: JSON.stringify(value) })

const rosterWithoutWork = (record: ClassRecord): ClassWork => ({
  title: record.title,
  open: record.phase !== 'closed',
  students: toRoster(record, new Set()),
  admission: 'open',
  pieces: [],
  exercises: [],
})

export class DemoClass {
  readonly session: ClassSession
  readonly store = new MemoryStore()
  /** Its stories are in the page's language, because they do not outlive the page. */
  readonly stories = new StoryService(this.store, job =>
    runStoryJob(missions[job.missionId] ?? fail('the mission is not loaded'), job, runInSlices),
  )
  /** In the order of joining. The first plays the visitor's node while the visitor does not. */
  readonly students: SimulatedStudent[] = []
  readonly #options: DemoClassOptions
  readonly #secret = newSecret()
  #commandCount = 0

  constructor(options: DemoClassOptions) {
    const { clock, seed, title } = options
    const wallOffsetMs = Date.now() - clock.nowMs
    let seedCount = 0
    this.#options = options
    this.session = new ClassSession({
      store: this.store,
      classId: DEMO_CODE,
      ownerEpoch: 1,
      instructorSecretHash: hashSecret(this.#secret),
      record: createClassRecord(missions[DEMO_MISSION_ID] ?? fail('the mission is not loaded'), title),
      memory: new MemoryBudget(),
      clock,
      wallMs: () => clock.nowMs + wallOffsetMs,
      gracePeriodMs: 0,
      roundListener: { onRoundEnded: (round, results) => this.stories.onRoundEnded(round, results) },
      readStory: async (round, index) => {
        const story = await this.stories.storedStoryAt(round, index)
        return story && { [language]: formatStoredStory(story, { catalogues: {} }) }
      },
      newSeed: () => draw(seed, 'round', seedCount++, 0),
    })
  }

  /** Lets the first student join, whose seat is the visitor's. Returns the keys for the three views. */
  async open(): Promise<DemoKeys> {
    return { instructor: this.#secret, projector: deriveKeys(this.#secret).projector, student: await this.addStudent() }
  }

  /** Lets one more simulated student join. */
  async addStudent(): Promise<DemoKeys['student']> {
    const { seed } = this.#options
    const index = this.students.length
    const name = suggestName(draw(seed, 'nickname', index, 0))
    let token = ''
    const send: Connection['send'] = (type, body) => {
      if ('token' in body) token = body.token
      const student = this.students[index]
      // The cast is safe because `send` pairs each type with its body.
      if (type === 'challenge' && student !== undefined) student.challenge = body as ClusterChallenge
    }
    const who = await this.session.join({ role: 'student', name }, { ...createSilentConnection(), send })
    assert(who.role === 'student', 'a student joins as a student')
    this.students.push(new SimulatedStudent(this.session, who.id, index, seed))
    return { name, token }
  }

  /** Advances the class by one tick of its clock. */
  async tick(isVisitorPlaying: boolean): Promise<void> {
    const { clock } = this.#options
    for (const student of this.students.slice(isVisitorPlaying ? 1 : 0)) student.step(clock.nowMs)
    await clock.tick()
  }

  /** Runs a command as a second page of the instructor would. Throws if the class refuses it. */
  async command(command: InstructorCommand): Promise<void> {
    let refusal: unknown = null
    const send: Connection['send'] = (type, body) => {
      if (type === 'nack') refusal = body
    }
    await this.session.receive(
      { role: 'instructor', device: 'tour', rank: 'primary' },
      { ...createSilentConnection(), send },
      { type: 'command', body: { seq: ++this.#commandCount, command } },
    )
    assert(refusal === null, `the demo class refused ${command.kind}: ${JSON.stringify(refusal)}`)
    await this.#options.clock.settle()
  }

  /** Answers a request to the HTTP API. It serves what the views read about the class, and refuses everything else. */
  async respond(path: string): Promise<DemoResponse> {
    const { session, store } = this
    if (path === `/api/projector/${DEMO_CODE}`) return json(buildProjectorView(session))
    const { record } = session
    const played = (await store.listRecordings()).filter(
      ({ round }) => record.phase !== 'round' || round < record.round,
    )
    if (path === `/api/classes/${DEMO_CODE}/recordings`)
      return json({ rounds: roundsFor(played, record, { role: 'instructor' }) })
    if (path === `/api/classes/${DEMO_CODE}/history`) return json(historyOf(played, record, []))
    if (path === `/api/classes/${DEMO_CODE}/work`) return json(rosterWithoutWork(record))
    for (const resource of STORY_RESOURCES) {
      const row = played.find(({ recordingId }) => path.endsWith(`/stories/${recordingId}/${resource}`))
      if (row !== undefined) return json(await this.stories.read(row, record, resource))
    }
    const recording = store.recordingOf(path.replace('/api/recordings/', ''))
    if (recording !== null) return { status: 200, body: encodeRecording(recording) }
    const reason = { code: 'not-in-demo' } as const
    const code = JOIN_ERROR_CODES.badSecret
    return json({ code, error: formatServerReason(reason), reason } satisfies ErrorBody, code)
  }
}
