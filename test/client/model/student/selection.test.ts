import { describe, expect, test } from 'vitest'
import { buildActionPanel, buttonForShortcut } from '#client/model/student/actions.ts'
import type { Action, ActionButton, ActionPanel } from '#client/model/student/action-panel.ts'
import { buildStatusLine } from '#client/model/student/status-line.ts'
import { SHORTCUT_GUARD_MS, CONFIRM_MS_MIN, createInputController } from '#client/model/student/input-controller.ts'
import { faults } from '#shared/faults/index.ts'
import { createSettings } from '#shared/recording/header.ts'
import { missions } from '#shared/missions/index.ts'
import { parseAction } from '#shared/seat/action.ts'
import { drawBetween } from '#shared/sim/engine/random.ts'
import type { Mission } from '#shared/sim/model/mission.ts'
import type { Level } from '#shared/sim/model/types.ts'
import { startSimulation } from '#shared/sim/simulation.ts'
import { sampleSize } from '../../../sample-sizes.ts'
import { readKey } from '#client/model/read-key.ts'
import { engineMissions } from '../../../missions.ts'

const SHORTCUTS = [1, 2, 3, 4, 5, 6, 7, 8, 9]
const ROUND_MS = 120_000
const RENDER_INTERVAL_MS = 240
const PRESSES = sampleSize({ test: 250, soak: 10_000 })

/** Seats a student at A among bots. `sent` collects their actions, and `render` builds the panel at a time. */
function startStudent(mission: Mission, level: Level, seed: number) {
  const settings = createSettings(mission, seed, 5, ROUND_MS, level, ['student', 'bot', 'bot', 'bot', 'bot'])
  const sim = startSimulation({ mission, faults, sink: () => {} }, seed, settings)
  const sent: Action[] = []
  const controller = createInputController({
    isPaused: () => sim.world.nodes[0]?.pausedAtMs !== null,
    now: () => sim.world.nowMs,
    isLive: () => true,
    warn: () => {},
    async act(action) {
      sent.push(action)
      const parsed = parseAction({ mission, sim }, 0, action)
      if (parsed.ok) sim.submit({ kind: 'act', atMs: sim.world.nowMs, seat: 0, action: parsed.action })
      return { ok: true }
    },
  })
  const render = (atMs: number, question: string | null = null): ActionPanel => {
    sim.runUntil(atMs)
    const panel = buildActionPanel(mission, sim.self(0), level, controller.selection.value, controller.target.value)
    controller.observe(panel, question)
    return panel
  }
  return { sim, controller, sent, render }
}

const performs = (button: ActionButton, action: Action): boolean =>
  Object.entries(action).every(([name, value]) => button.action[name] === value)

describe.each(Object.entries(engineMissions))('%s', (_, mission) => {
  test(`${PRESSES} presses just after a change do only what their button showed, and no shortcut moves`, async () => {
    const problems: string[] = []
    let presses = 0
    let performed = 0
    for (let seed = 1; presses < PRESSES; seed++) {
      const { controller, sent, render } = startStudent(mission, (['L0', 'L1', 'L2'] as const)[seed % 3]!, seed)
      /** The buttons of the last half second. The student may have been aiming at any of them. */
      let screens: (ActionButton | null)[][] = []
      for (let atMs = 0; atMs < ROUND_MS; atMs += RENDER_INTERVAL_MS) {
        const panel = render(atMs)
        const buttons = SHORTCUTS.map(number => buttonForShortcut(panel, number))
        for (const old of screens.at(-1) ?? [])
          if (old !== null && buttons.some(button => button?.id === old.id && button.shortcut !== old.shortcut))
            problems.push(`seed ${seed} at ${atMs}: ${old.id} moved`)
        const activeItems = [
          ...panel.cards.filter(({ state }) => state === 'hot'),
          ...panel.tickets.filter(item => item.isActive),
        ]
        for (const button of [...activeItems.flatMap(({ buttons }) => buttons), ...panel.dock])
          if (!buttons.includes(button)) problems.push(`seed ${seed} at ${atMs}: ${button.id} has no number of its own`)
        screens = [...screens.slice(-Math.ceil(SHORTCUT_GUARD_MS / RENDER_INTERVAL_MS)), buttons]
        const hasChanged = new Set(screens.map(item => JSON.stringify(item.map(button => button?.action)))).size > 1
        const number = drawBetween(seed, 'key', atMs, 0, 1, SHORTCUTS.length)
        const candidates = screens.flatMap(item => item[number - 1] ?? [])
        if (candidates.length === 0) continue
        controller.pressNumber(panel, number)
        const action = sent.pop()
        if (hasChanged) presses++
        if (action === undefined) continue
        if (hasChanged) performed++
        if (!candidates.every(button => performs(button, action)))
          problems.push(`seed ${seed} at ${atMs}: ${JSON.stringify(action)}`)
        await Promise.resolve()
      }
    }
    expect(problems.slice(0, 3)).toEqual([])
    // Buttons that never act would pass the checks above.
    expect(performed).toBeGreaterThan(PRESSES / 50)
  })
})

const heartbeat = missions['heartbeat']!
const dockButton = (panel: ActionPanel, verb: string): ActionButton => panel.dock.find(button => button.id === verb)!

test('confirming a warning about B does not apply to C', () => {
  const { controller, sent, render } = startStudent(heartbeat, 'L2', 1)
  controller.togglePeer('B')
  controller.press(dockButton(render(10_000), 'suspect'))
  controller.togglePeer('C')
  controller.press(dockButton(render(10_000 + CONFIRM_MS_MIN), 'suspect'))
  expect(sent).toEqual([])
  controller.press(dockButton(render(10_000 + 2 * CONFIRM_MS_MIN), 'suspect'))
  expect(sent).toEqual([{ kind: 'suspect', peer: 'C' }])
})

test("a number key does not carry over between an action and the instructor's question", () => {
  const { controller, sent, render } = startStudent(heartbeat, 'L0', 1)
  const heartbeatShortcut = dockButton(render(1_000), 'heartbeat').shortcut!
  render(2_000, 'question')
  expect(controller.isShortcutStable(heartbeatShortcut)).toBe(false)
  render(2_000 + SHORTCUT_GUARD_MS, 'question')
  expect(controller.isShortcutStable(heartbeatShortcut)).toBe(true)
  controller.pressNumber(render(5_000), heartbeatShortcut)
  expect(sent).toEqual([])
})

test('at L0 the status line names a due heartbeat until it is sent', () => {
  const { controller, render } = startStudent(heartbeat, 'L0', 1)
  const due = render(1_000)
  expect(buildStatusLine(due, 0)).toMatchObject({
    visible: [`It is time: ${dockButton(due, 'heartbeat').label}.`],
    buttonIds: ['heartbeat'],
  })
  controller.press(dockButton(due, 'heartbeat'))
  expect([2_000, 13_000].map(atMs => buildStatusLine(render(atMs), 0).buttonIds)).toEqual([[], ['heartbeat']])
})

test('highlights Suspect only for the named peer, and a double click suspects one peer', async () => {
  const { sim, controller, sent, render } = startStudent(heartbeat, 'L2', 1)
  sim.submit({ kind: 'fault', atMs: 0, id: 'f', type: 'crash', params: { nodes: ['B', 'C'] }, durationMs: 30_000 })
  controller.press(dockButton(render(25_000), 'suspect'))
  await Promise.resolve()
  controller.press(dockButton(render(25_100), 'suspect'), true)
  expect(sent).toEqual([{ kind: 'suspect', peer: 'B' }])
  expect(buildStatusLine(render(26_000), 0).buttonIds).toEqual(['suspect'])
  controller.togglePeer('B')
  expect(buildStatusLine(render(26_000), 0).buttonIds).toEqual([])
})

test('pressing a key repeatedly during and just after a pause acts once', async () => {
  const { sim, controller, sent, render } = startStudent(missions['election']!, 'L2', 1)
  sim.submit({ kind: 'fault', atMs: 0, id: 'f', type: 'pause', params: { nodes: ['A'] }, durationMs: 3_000 })
  for (let atMs = 1_000; atMs < 3_000 + SHORTCUT_GUARD_MS; atMs += 100) {
    controller.pressNumber(render(atMs), 5)
    await Promise.resolve()
  }
  expect(sent).toEqual([{ kind: 'start-election' }])
})

test.each([
  ['KeyX', 'ч', 'x'],
  ['KeyZ', 'ζ', 'z'],
  // A German keyboard has Y where others have Z.
  ['KeyZ', 'y', 'y'],
  ['KeyM', '?', '?'],
])('maps the key at %s that types %s to %s', (code, button, latin) =>
  expect(readKey({ code, key: button, shiftKey: false })).toBe(latin),
)
