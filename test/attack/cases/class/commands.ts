import { conceptsLecture } from '#shared/lesson/plans/presets.ts'
import type { FaultPlan } from '#shared/chaos/plan.ts'
import type { InstructorCommand } from '#shared/wire/messages.ts'
import { createTestClass, factsOf, startRound } from '../../../server/harness/classroom.ts'
import { assertBlocked } from '../../attack.ts'
import type { Attack } from '../../attack.ts'

const plan: FaultPlan = {
  format: 'netsplit-plan/1',
  title: 'Mine',
  missionId: null,
  seed: null,
  steps: [{ do: 'fault', atMs: 0, type: 'partition', params: { side: ['leader'] }, durationMs: null }],
}

/** One command of each kind. A new kind fails to compile until it is added here. */
const commandBuilders: {
  readonly [K in InstructorCommand['kind']]: (student: string) => Extract<InstructorCommand, { kind: K }>
} = {
  fault: () => ({ kind: 'fault', cluster: null, type: 'crash', params: { nodes: ['A'] }, durationMs: 5_000 }),
  plan: () => ({ kind: 'plan', plan }),
  outage: () => ({ kind: 'outage', id: 'github-2018' }),
  'cancel-fault': () => ({ kind: 'cancel-fault', cluster: null, id: 'plan0' }),
  heal: () => ({ kind: 'heal', cluster: 0, id: 'h1' }),
  'heal-all': () => ({ kind: 'heal-all', cluster: null }),
  halt: () => ({ kind: 'halt', cluster: null }),
  'set-clocks': () => ({ kind: 'set-clocks', cluster: null }),
  pause: () => ({ kind: 'pause' }),
  resume: () => ({ kind: 'resume' }),
  speed: () => ({ kind: 'speed', speed: 1 }),
  step: () => ({ kind: 'step', cluster: null }),
  rename: student => ({ kind: 'rename', student, name: 'Eve' }),
  move: student => ({ kind: 'move', student, cluster: 0, seat: 2 }),
  bot: student => ({ kind: 'bot', student, on: true }),
  message: () => ({ kind: 'message', student: null, text: 'Go home.' }),
  ask: () => ({ kind: 'ask', text: 'Who leads?', options: ['A', 'B'] }),
  'close-question': () => ({ kind: 'close-question' }),
  'vote-again': () => ({ kind: 'vote-again' }),
  'mark-answer': () => ({ kind: 'mark-answer', right: { option: 0, why: '' } }),
  dismiss: () => ({ kind: 'dismiss' }),
  'drop-message': () => ({ kind: 'drop-message', cluster: 0, message: 'A>B beat 1 #1', copy: 0 }),
  'stand-in': () => ({ kind: 'stand-in', afterS: 0 }),
  'shared-laptops': () => ({ kind: 'shared-laptops', allowed: true }),
  'real-names': () => ({ kind: 'real-names', on: true }),
  scores: () => ({ kind: 'scores', live: true }),
  'projector-faults': () => ({ kind: 'projector-faults', hidden: true }),
  'set-up': () => ({ kind: 'set-up', missionId: 'election', level: 'L2', clusterSize: 5 }),
  brief: () => ({ kind: 'brief' }),
  start: () => ({ kind: 'start', chaos: true }),
  extend: () => ({ kind: 'extend' }),
  show: () => ({ kind: 'show', slide: { kind: 'card', card: 'cap' } }),
  blank: () => ({ kind: 'blank', on: true }),
  session: () => ({ kind: 'session', plan: null }),
  'session-go': () => ({ kind: 'session-go', step: 0, cue: 0 }),
  'session-edit': () => ({ kind: 'session-edit', plan: conceptsLecture, origins: [] }),
  'session-repeat': () => ({ kind: 'session-repeat' }),
  'session-shorten': () => ({ kind: 'session-shorten', step: 0, on: true }),
  'show-attack': () => ({ kind: 'show-attack' }),
  'predict-attack': () => ({ kind: 'predict-attack' }),
  'close-challenge': () => ({ kind: 'close-challenge', on: true }),
  end: () => ({ kind: 'end' }),
  close: () => ({ kind: 'close' }),
}

export const commands: Attack = {
  description: "a student sends the instructor's commands, faults first",
  async run({ target }) {
    const {
      instructor,
      students: [eve, ada],
    } = await createTestClass(target.url, 2)
    await startRound(instructor, 3)
    const { student } = await ada!.first('welcome')
    ada!.clearReceived()
    for (const [kind, build] of Object.entries(commandBuilders)) {
      const response = await eve!.command(build(student))
      assertBlocked(
        !response.ok && response.reason === 'Only the instructor can do this.',
        `${kind} was answered with ${JSON.stringify(response)}`,
      )
    }
    eve!.room.send('look', { cluster: 0, seat: 1 })
    eve!.room.send('ping', { n: 1 })
    await eve!.first('pong')
    assertBlocked(eve!.all('looked').length === 0, 'a student looked into another node')
    assertBlocked(
      instructor.lobby.phase === 'round' &&
        !instructor.lobby.paused &&
        instructor.lobby.speed === 4 &&
        instructor.closed === null,
      'the round was changed',
    )
    assertBlocked(
      ada!.closed === null && ada!.all('notice').length === 0 && ada!.all('question').length === 0,
      'another student was told something',
    )
    assertBlocked(
      !factsOf(instructor, 0).some(fact => fact.kind.startsWith('fault') || fact.kind === 'seat-changed'),
      'a fault began',
    )
    return `all ${Object.keys(commandBuilders).length} were refused; the round never noticed`
  },
}
