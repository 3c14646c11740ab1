import { describe, expect, test } from 'vitest'
import { buildActionPanel, buttonForShortcut } from '#client/model/student/actions.ts'
import type { Action, ActionButton, ActionPanel } from '#client/model/student/desk.ts'
import { buildStatusLine } from '#client/model/student/now-line.ts'
import { SHORTCUT_GUARD_MS, CONFIRM_MS_MIN, createInputController } from '#client/model/student/selection.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { scenarios } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Mission } from '#shared/sim/model/scenario.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { draws } from '../../../draws.ts'
import { latinKey } from '#client/model/student/digit-key.ts'
import { engineMissions } from '../../../missions.ts'

const NUMBERS = [1, 2, 3, 4, 5, 6, 7, 8, 9]
const ROUND_MS = 120_000
const DRAWN_EVERY_MS = 240
const PRESSES = draws({ test: 250, soak: 10_000 })

/** Seats a student at A among bots. `sent` collects their actions, and `render` builds the panel at a time. */
function seated(mission: Mission, level: Level, seed: number) {
  const settings = createSettings(mission, seed, 5, ROUND_MS, level, ['student', 'bot', 'bot', 'bot', 'bot'])
  const sim = startSimulation({ mission, faults, sink: () => {} }, seed, settings)
  const sent: Action[] = []
  const hands = createInputController({
    isPaused: () => sim.world.nodes[0]?.pausedAtMs !== null,
    now: () => sim.world.nowMs,
    isLive: () => true,
    warn: () => {},
    async act(action) {
      sent.push(action)
      const read = parseAction({ mission, sim }, 0, action)
      if (read.ok) sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat: 0, action: read.action })
      return { ok: true }
    },
  })
  const show = (atMs: number, question: string | null = null): ActionPanel => {
    sim.runUntil(atMs)
    const desk = buildActionPanel(mission, sim.self(0), level, hands.selection.value, hands.target.value)
    hands.observe(desk, question)
    return desk
  }
  return { sim, hands, sent, show }
}

const does = (key: ActionButton, action: Action): boolean =>
  Object.entries(action).every(([name, value]) => key.action[name] === value)

describe.each(Object.entries(engineMissions))('%s', (_, mission) => {
  test(`${PRESSES} presses just after a change do only what their button showed, and no shortcut moves`, async () => {
    const wrong: string[] = []
    let presses = 0
    let done = 0
    for (let seed = 1; presses < PRESSES; seed++) {
      const { hands, sent, show } = seated(mission, (['L0', 'L1', 'L2'] as const)[seed % 3]!, seed)
      /** The buttons of the last half second. The student may have been aiming at any of them. */
      let screens: (ActionButton | null)[][] = []
      for (let atMs = 0; atMs < ROUND_MS; atMs += DRAWN_EVERY_MS) {
        const desk = show(atMs)
        const keys = NUMBERS.map(number => buttonForShortcut(desk, number))
        for (const old of screens.at(-1) ?? [])
          if (old !== null && keys.some(key => key?.id === old.id && key.shortcut !== old.shortcut))
            wrong.push(`seed ${seed} at ${atMs}: ${old.id} moved`)
        const hot = [...desk.cards.filter(({ state }) => state === 'hot'), ...desk.tickets.filter(one => one.isActive)]
        for (const key of [...hot.flatMap(({ buttons: choices }) => choices), ...desk.dock])
          if (!keys.includes(key)) wrong.push(`seed ${seed} at ${atMs}: ${key.id} has no number of its own`)
        screens = [...screens.slice(-Math.ceil(SHORTCUT_GUARD_MS / DRAWN_EVERY_MS)), keys]
        const hasChanged = new Set(screens.map(one => JSON.stringify(one.map(key => key?.action)))).size > 1
        const number = drawBetween(seed, 'key', atMs, 0, 1, NUMBERS.length)
        const candidates = screens.flatMap(one => one[number - 1] ?? [])
        if (candidates.length === 0) continue
        hands.pressNumber(desk, number)
        const action = sent.pop()
        if (hasChanged) presses++
        if (action === undefined) continue
        if (hasChanged) done++
        if (!candidates.every(key => does(key, action)))
          wrong.push(`seed ${seed} at ${atMs}: ${JSON.stringify(action)}`)
        await Promise.resolve()
      }
    }
    expect(wrong.slice(0, 3)).toEqual([])
    // Buttons that never act would pass the checks above.
    expect(done).toBeGreaterThan(PRESSES / 50)
  })
})

const heartbeat = scenarios['heartbeat']!
const keyOf = (desk: ActionPanel, verb: string): ActionButton => desk.dock.find(key => key.id === verb)!

test('confirming a warning about B does not apply to C', () => {
  const { hands, sent, show } = seated(heartbeat, 'L2', 1)
  hands.togglePeer('B')
  hands.press(keyOf(show(10_000), 'suspect'))
  hands.togglePeer('C')
  hands.press(keyOf(show(10_000 + CONFIRM_MS_MIN), 'suspect'))
  expect(sent).toEqual([])
  hands.press(keyOf(show(10_000 + 2 * CONFIRM_MS_MIN), 'suspect'))
  expect(sent).toEqual([{ kind: 'suspect', peer: 'C' }])
})

test("a number key does not carry over between an action and the instructor's question", () => {
  const { hands, sent, show } = seated(heartbeat, 'L0', 1)
  const beat = keyOf(show(1_000), 'beat').shortcut!
  show(2_000, 'question')
  expect(hands.isShortcutStable(beat)).toBe(false)
  show(2_000 + SHORTCUT_GUARD_MS, 'question')
  expect(hands.isShortcutStable(beat)).toBe(true)
  hands.pressNumber(show(5_000), beat)
  expect(sent).toEqual([])
})

test('at L0 the status line names a due heartbeat until it is sent', () => {
  const { hands, show } = seated(heartbeat, 'L0', 1)
  const due = show(1_000)
  expect(buildStatusLine(due, 0)).toMatchObject({
    visible: [`It is time: ${keyOf(due, 'beat').label}.`],
    buttonIds: ['beat'],
  })
  hands.press(keyOf(due, 'beat'))
  expect([2_000, 13_000].map(atMs => buildStatusLine(show(atMs), 0).buttonIds)).toEqual([[], ['beat']])
})

test('highlights Suspect only for the named peer, and a double click suspects one peer', async () => {
  const { sim, hands, sent, show } = seated(heartbeat, 'L2', 1)
  sim.submit({ kind: 'fault', atMs: 0, id: 'f', type: 'crash', params: { nodes: ['B', 'C'] }, durationMs: 30_000 })
  hands.press(keyOf(show(25_000), 'suspect'))
  await Promise.resolve()
  hands.press(keyOf(show(25_100), 'suspect'), true)
  expect(sent).toEqual([{ kind: 'suspect', peer: 'B' }])
  expect(buildStatusLine(show(26_000), 0).buttonIds).toEqual(['suspect'])
  hands.togglePeer('B')
  expect(buildStatusLine(show(26_000), 0).buttonIds).toEqual([])
})

test('pressing a key repeatedly during and just after a pause acts once', async () => {
  const { sim, hands, sent, show } = seated(scenarios['election']!, 'L2', 1)
  sim.submit({ kind: 'fault', atMs: 0, id: 'f', type: 'pause', params: { nodes: ['A'] }, durationMs: 3_000 })
  for (let atMs = 1_000; atMs < 3_000 + SHORTCUT_GUARD_MS; atMs += 100) {
    hands.pressNumber(show(atMs), 5)
    await Promise.resolve()
  }
  expect(sent).toEqual([{ kind: 'stand' }])
})

test.each([
  ['KeyX', 'ч', 'x'],
  ['KeyZ', 'ζ', 'z'],
  // A German keyboard has Y where others have Z.
  ['KeyZ', 'y', 'y'],
  ['KeyM', '?', '?'],
])('maps the key at %s that types %s to %s', (code, key, latin) =>
  expect(latinKey({ code, key, shiftKey: false })).toBe(latin),
)
