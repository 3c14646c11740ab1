import { performance } from 'node:perf_hooks'
import { readRecording, replay } from '#shared/recording/replay.ts'
import { inputsOf } from '#shared/recording/format.ts'
import type { HostCommand, OpenedClass } from '#shared/wire/messages.ts'
import { done, joinAt, openAt, until } from '../harness/classroom.ts'
import type { TestPage } from '../harness/classroom.ts'
import type { Programs } from '../harness/program.ts'

/**
 * A class that plays on while its server is killed over and over: students click all the time, rounds end and begin,
 * faults come and go, and SIGKILL falls at any moment, while the server comes back too. Each click sets a value of its
 * own, so that every one can be found again in the recordings.
 */

const STUDENTS = 6
const CLUSTER_SIZE = 3
/** A value that was never sent before, for each click. */
const FIRST_VALUE = 20_000
/** How long the server is left alone at the most, in ms, and how often it is killed before anybody is back. */
const LEFT_ALONE_MS = 1_200
const EARLY_PERCENT = 15

/**
 * What came of it. `lost`, `twice`: values that were acknowledged and are in no recording, and such as are there more
 * than once.
 */
export interface Survived {
  kills: number
  rounds: number
  acknowledged: number
  lost: number[]
  twice: number[]
  /** From starting the program until it serves, and until everybody is back in their seat. */
  servingMs: number[]
  backMs: number[]
  moved: string[]
  broken: string[]
}

/** A student's page as a browser has it: what was not answered is sent again under its number. */
export class Clicker {
  readonly #name: string
  readonly #value: () => number
  readonly acknowledged: number[] = []
  token = ''
  seat = ''
  page: TestPage | null = null
  #pending: { seq: number; value: number } | null = null
  #clicking: Promise<void> = Promise.resolve()

  constructor(name: string, value: () => number) {
    this.#name = name
    this.#value = value
  }

  /** Comes in, or back; returns where the seat is now. */
  async join(url: string, code: string): Promise<void> {
    const page = await joinAt(url, code, {
      role: 'student',
      name: this.#name,
      ...(this.token === '' ? {} : { token: this.token }),
    })
    const { token, nextSeq } = await page.first('welcome')
    this.token = token
    this.page = page
    // What the server has is not sent again: its answer was lost, not the click.
    if (this.#pending !== null && nextSeq > this.#pending.seq) {
      this.acknowledged.push(this.#pending.value)
      this.#pending = null
    }
  }

  /** Clicks until the line is gone. */
  click(): void {
    this.#clicking = this.#clickOn()
  }

  async #clickOn(): Promise<void> {
    const { page } = this
    if (page === null) return
    let next = (await page.first('welcome')).nextSeq
    while (page.closed === null) {
      const one = (this.#pending ??= { seq: next, value: this.#value() })
      next = one.seq + 1
      page.room.send('act', { seq: one.seq, action: { kind: 'set-timeout', timeoutMs: one.value } })
      const answer = await until('an answer or the end of the line', () =>
        page.closed !== null
          ? 'gone'
          : page.all('ack').some(({ seq }) => seq === one.seq)
            ? 'done'
            : page.all('nack').some(({ seq }) => seq === one.seq)
              ? 'refused'
              : null,
      )
      if (answer === 'gone') return
      if (answer === 'done') this.acknowledged.push(one.value)
      this.#pending = null
      // Between two rounds, or while the world stands still, nothing can be done.
      await new Promise(wake => {
        setTimeout(wake, answer === 'refused' ? 30 : 10)
      })
    }
  }

  async stopped(): Promise<void> {
    await this.#clicking
  }
}

/** Kills the server `kills` times. `draw`: whole numbers from 0, below what it is given, from a seed. */
export async function survive(programs: Programs, kills: number, draw: (most: number) => number): Promise<Survived> {
  let value = FIRST_VALUE
  let opened: OpenedClass | null = null
  let rounds = 0
  const students = Array.from({ length: STUDENTS }, (_, n) => new Clicker(`Student ${n + 1}`, () => ++value))
  const result: Survived = {
    kills,
    rounds: 0,
    acknowledged: 0,
    lost: [],
    twice: [],
    servingMs: [],
    backMs: [],
    moved: [],
    broken: [],
  }
  const recordings = new Set<string>()

  const comeBack = async (url: string): Promise<TestPage> => {
    opened ??= await openAt(url)
    const { code, secret } = opened
    const host = await joinAt(url, code, { role: 'host', secret })
    await Promise.all(students.map(student => student.join(url, code)))
    return host
  }
  const note = (host: TestPage): void => {
    for (const { recordings: made } of host.all('recordings')) for (const { id } of made) recordings.add(id)
  }
  /** From wherever the class stands into a running round. */
  const play = async (host: TestPage): Promise<void> => {
    const phase = host.lobby.phase as string
    // Later nobody says any more where the round just played is.
    if (phase === 'debrief') {
      await host.first('recordings')
      note(host)
    }
    if (phase !== 'round') {
      if (phase === 'lobby')
        await done(
          host.command({ kind: 'set-up', scenario: 'election', level: 'L0', clusterSize: CLUSTER_SIZE, minutes: 60 }),
        )
      if (phase !== 'briefing') await done(host.command({ kind: 'brief' }))
      await done(host.command({ kind: 'start', chaos: true }))
      rounds++
    } else if (host.lobby.paused) await done(host.command({ kind: 'resume' }))
  }
  /** Where everybody sits, by name: a restart moves nobody. */
  const seatsIn = (host: TestPage): string =>
    JSON.stringify(
      [...host.lobby.clusters].map(cluster => [...cluster.seats].map(({ name, node }) => `${node} ${name}`)),
    )

  let seats: string | null = null
  for (let kill = 0; kill < kills; kill++) {
    const beganMs = performance.now()
    if (kill > 0 && draw(100) < EARLY_PERCENT) {
      // Killed while it comes up, perhaps in the middle of bringing the class back.
      const early = programs.run()
      await new Promise(wake => {
        setTimeout(wake, draw(900))
      })
      early.child.kill('SIGKILL')
      await early.exited
      continue
    }
    const program = await programs.serve()
    result.servingMs.push(performance.now() - beganMs)
    const host = await comeBack(program.url)
    result.backMs.push(performance.now() - beganMs)
    const now = seatsIn(host)
    const inRound = host.lobby.phase === 'round'
    if (inRound && seats !== null && seats !== now) result.moved.push(`before kill ${kill + 1}: ${seats}, then ${now}`)
    const commands: HostCommand[] = [
      {
        kind: 'fault',
        cluster: null,
        type: 'duplicate',
        params: { from: ['A', 'B', 'C'], to: ['A', 'B', 'C'], share: 50 },
        durationMs: 20_000,
      },
      { kind: 'halt', cluster: null },
      { kind: 'speed', speed: 1 + draw(4) },
      { kind: 'end' },
    ]
    // The kill does not wait for what is asked for meanwhile.
    const chaos = (async () => {
      await play(host)
      seats = seatsIn(host)
      for (const student of students) student.click()
      for (;;) {
        await new Promise(wake => {
          setTimeout(wake, 100 + draw(500))
        })
        const command = commands[draw(12)]
        if (host.closed !== null) return
        if (command !== undefined) await host.command(command)
        note(host)
        if ((host.lobby.phase as string) !== 'round') {
          seats = null
          await play(host)
        }
      }
    })().catch(() => undefined)
    await new Promise(wake => {
      setTimeout(wake, 200 + draw(LEFT_ALONE_MS))
    })
    program.child.kill('SIGKILL')
    await program.exited
    // An answer that was asked for before the kill never comes.
    await Promise.race([chaos, until('the end of the line', () => host.closed !== null)])
    await Promise.all(students.map(student => student.stopped()))
    if (/failed|cannot/i.test(program.err())) result.broken.push(`at kill ${kill + 1}: ${program.err()}`)
  }

  // Once more, to the end: every acknowledged value is in one recording, once.
  const last = await programs.serve()
  const host = await comeBack(last.url)
  if ((host.lobby.phase as string) === 'round') await done(host.command({ kind: 'end' }))
  await until('the debrief', () => (host.lobby.phase as string) === 'debrief')
  await host.first('recordings')
  note(host)
  const found = new Map<number, number>()
  for (const id of recordings) {
    const read = readRecording(await (await fetch(`${last.url}/api/recordings/${id}`)).text())
    if (!read.ok) {
      result.broken.push(`${id}: ${read.error}`)
      continue
    }
    const { damage, digestOk, closed } = replay(read.recording, read.damage)
    if (damage !== null || !digestOk || !closed)
      result.broken.push(`${id}: ${JSON.stringify({ damage, digestOk, closed })}`)
    for (const input of inputsOf(read.recording))
      if (input.kind === 'act')
        found.set(Number(input.action['timeoutMs']), (found.get(Number(input.action['timeoutMs'])) ?? 0) + 1)
  }
  const acknowledged = students.flatMap(student => student.acknowledged)
  result.acknowledged = acknowledged.length
  result.rounds = rounds
  result.lost = acknowledged.filter(one => !found.has(one))
  result.twice = [...found].flatMap(([one, times]) => (times > 1 ? [one] : []))
  last.child.kill('SIGTERM')
  await last.exited
  return result
}
