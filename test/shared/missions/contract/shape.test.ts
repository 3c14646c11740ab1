import { readFileSync } from 'node:fs'
import { describe, expect, test } from 'vitest'
import { faultRegistry } from '#shared/faults/index.ts'
import { toFaultInput } from '#shared/chaos/plan-runner.ts'
import { missions } from '#shared/missions/index.ts'
import { resolveText } from '#shared/describe/resolve-text.ts'
import { nodeIds } from '#shared/sim/create-world.ts'
import type { FaultParams } from '#shared/sim/model/fault.ts'
import { checkFaultAllowed, validateFaultDuration, validateFaultParams } from '#shared/sim/validate-fault.ts'
import type { PlanStep } from '#shared/sim/model/plan.ts'
import type { ActionSpec } from '#shared/sim/model/mission.ts'
import type { MissionTypes } from '#shared/sim/model/types.ts'
import { LEVELS } from '#shared/sim/model/types.ts'
import { OPTIONS_MAX, OPTION_LENGTH_MAX } from '#shared/wire/question.ts'
import { suggestedPresets } from '#shared/faults/suggested.ts'
import { testPlanOf } from '../test-plans.ts'

const countTokens = (text: string): number => text.split(/\s+/).filter(token => token !== '').length
const SENTENCE_PATTERN = /^["A-Z].*[.!?]"?$/

describe.each(Object.entries(missions))('%s', (id, mission) => {
  const actions = Object.entries(
    mission.protocol.actions as { [kind: string]: ActionSpec<MissionTypes, MissionTypes['action']> },
  )

  test('has its registry key as id, allows 3 to 9 nodes and has a version', () => {
    expect(mission.id).toBe(id)
    const { min, defaultCount, max } = mission.setup.nodes
    expect([min >= 3, defaultCount >= min, max >= defaultCount, max <= 9]).toEqual([true, true, true, true])
    expect(Number.isInteger(mission.version) && mission.version >= 1).toBe(true)
  })

  test('suggests three to five types of fault', () => {
    expect(new Set(suggestedPresets(mission).map(({ type }) => type)).size).toBeOneOf([3, 4, 5])
  })

  test('has a brief, a rule card, three questions and a glossary', () => {
    const { brief, ruleCard, cues, questions, glossary } = mission.lesson
    expect(countTokens(brief)).toBeGreaterThan(15)
    expect(ruleCard.rules.length).toBeGreaterThanOrEqual(3)
    // The rule card must fit on one screen and be readable at a glance.
    expect(ruleCard.rules.length).toBeLessThanOrEqual(9)
    // Tables must fit a narrow column, with one cell per heading in each row.
    for (const { table } of Object.values(cues)) {
      const [width, max] = [table?.head.length ?? 0, table?.rows.length ?? 0]
      expect([width <= 6, max <= 8]).toEqual([true, true])
      for (const row of table?.rows ?? []) expect(row).toHaveLength(width)
    }
    expect(questions.length).toBeGreaterThanOrEqual(3)
    const invariantAndMetricIds = [...Object.keys(mission.scoring.invariants), ...Object.keys(mission.scoring.metrics)]
    for (const question of questions) expect(invariantAndMetricIds).toContain(question.facts)
    // Questions come with their options, so that the instructor need not type any during the class.
    for (const answers of [
      ...Object.values(cues).flatMap(({ question, answers = [] }) => (question === undefined ? [] : [answers])),
      ...questions.map(question => question.answers),
    ]) {
      expect(new Set(answers).size).toBe(answers.length)
      expect(
        answers.length >= 2 && answers.length <= OPTIONS_MAX && answers.every(item => item.length <= OPTION_LENGTH_MAX),
      ).toBe(true)
    }
    expect(Object.keys(glossary).length).toBeGreaterThanOrEqual(3)
  })

  test('states invariants, their prevention, rules and misconceptions as full sentences', () => {
    for (const invariant of Object.values(mission.scoring.invariants))
      for (const text of [invariant.statement, invariant.prevention]) expect(text).toMatch(SENTENCE_PATTERN)
    for (const rule of Object.values(mission.protocol.rules))
      expect(resolveText(rule.sentence, mission, 'L2')).toMatch(SENTENCE_PATTERN)
    for (const item of Object.values(mission.protocol.misconceptions)) expect(item.statement).toMatch(SENTENCE_PATTERN)
  })

  test('refers only to rules, invariants, metrics, triggers and message kinds that exist', () => {
    const kinds = Object.keys(mission.protocol.messages)
    for (const level of LEVELS)
      for (const rule of mission.protocol.levels[level]) expect(mission.protocol.rules).toHaveProperty([rule])
    for (const item of Object.values(mission.protocol.misconceptions)) {
      for (const invariant of item.violates) expect(mission.scoring.invariants).toHaveProperty([invariant])
      expect(Object.keys(mission.scoring.metrics)).toContain(
        item.missesObjective ?? Object.keys(mission.scoring.metrics)[0],
      )
    }
    for (const rule of Object.values(mission.protocol.rules)) {
      for (const trigger of rule.on)
        expect(
          trigger === 'request' ||
            trigger === 'start' ||
            trigger.startsWith('timer ') ||
            kinds.includes(trigger.replace('message ', '')),
        ).toBe(true)
    }
    for (const [, spec] of actions) {
      for (const field of Object.values(spec.fields))
        for (const kind of field.type === 'message' ? field.kinds : []) expect(kinds).toContain(kind)
    }
  })

  test('each help level includes the rules of the one below, with none at L0 and all at L3', () => {
    expect(mission.protocol.levels.L0).toEqual([])
    for (const [low, high] of [
      ['L0', 'L1'],
      ['L1', 'L2'],
      ['L2', 'L3'],
    ] as const)
      expect(mission.protocol.levels[high]).toEqual(expect.arrayContaining([...mission.protocol.levels[low]]))
    expect([...mission.protocol.levels.L3].toSorted()).toEqual(Object.keys(mission.protocol.rules).toSorted())
    for (const rule of mission.protocol.levels.L1) expect(mission.protocol.rules[rule]?.category).toBe('routine')
    for (const rule of mission.protocol.levels.L2) expect(mission.protocol.rules[rule]?.category).not.toBe('decision')
  })

  test('gives each message kind its own label of one or two words', () => {
    const labels = Object.values(mission.protocol.messages).map(({ label }) => label)
    expect(new Set(labels).size).toBe(labels.length)
    for (const label of labels) expect(label).toMatch(/^[A-Za-z]{3,}( [a-z]+)?$/)
  })

  test('gives each invariant its own short name', () => {
    const names = Object.values(mission.scoring.invariants).map(({ name }) => name)
    expect(new Set(names).size).toBe(names.length)
    for (const name of names) expect(name).toMatch(/^[A-Z][a-z\d -]{5,27}$/)
  })

  test('planned faults that target the leader wait until there is one', () => {
    if (mission.faults.leaderTracker === undefined) return
    const targetsLeader = (step: PlanStep): boolean =>
      step.do === 'fault' && /leader|other/.test(JSON.stringify(step.params))
    expect(
      testPlanOf(mission).filter(step => targetsLeader(step) && !('when' in step && step.when?.kind === 'leader')),
    ).toEqual([])
  })

  test('its fault plan and fault limits are valid for every cluster size', () => {
    for (const type of Object.keys(mission.faults.randomLimits)) expect(faultRegistry).toHaveProperty([type])
    for (let nodes = mission.setup.nodes.min; nodes <= mission.setup.nodes.max; nodes++) {
      const ids = nodeIds(nodes)
      for (const planned of testPlanOf(mission)) {
        if (planned.do === 'halt') continue
        const input = toFaultInput(planned, 'plan', {
          world: { nowMs: planned.atMs, faults: [], violations: {}, seed: 1 },
          ids,
          leader: 'B',
        })
        const fault = faultRegistry[input.type]
        if (fault === undefined) throw new Error(`there is no fault ${input.type}`)
        expect(validateFaultParams(fault, input.params, ids)).toBeNull()
        expect(validateFaultDuration(fault, input.durationMs)).toBeNull()
        expect(checkFaultAllowed(fault, input.params as FaultParams, mission)).toBeNull()
        // The adversary is never a random fault, and has no parameter to limit.
        expect([...Object.keys(mission.faults.randomLimits), 'adversary']).toContain(planned.type)
      }
    }
  })

  const { guided, unguided } = mission.stages

  test('each of the first two stages has several plots, and shares none with the other', () => {
    const plans = [...guided.plans, ...unguided.plans].map(plan => JSON.stringify(plan))
    expect(Math.min(guided.plans.length, unguided.plans.length)).toBeGreaterThan(1)
    expect(new Set(plans).size).toBe(plans.length)
  })

  test('every lesson has a partition', () => {
    const hasPartitions = ({ plans }: typeof guided): boolean =>
      plans.every(plan => plan.some(step => step.do === 'fault' && step.type === 'partition'))
    expect([guided, unguided].some(hasPartitions)).toBe(true)
  })

  test('has a file that runs its contract tests', () =>
    expect(readFileSync(`test/shared/missions/${id}/contract.test.ts`, 'utf8')).toContain(`('${id}')`))
})
