import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import type { Model } from '#shared/consistency/model.ts'
import { createModel, models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { createRandom, defaultInit, referenceObjects } from './random.ts'

const types = Object.keys(models)

/**
 * Lists the ways in which a model violates the `Model` contract. Applies random operations with correct, wrong and
 * missing results to randomly reached states.
 */
function contractErrors(type: string, model: Model): string[] {
  const reference = referenceObjects[type]
  if (reference === undefined) throw new Error(`no toy for ${type}`)
  const random = createRandom(7)
  const errors = new Set<string>()
  const operation = (state: Json): Operation => {
    const request = reference.randomRequest(random)
    const correctResult = reference.apply(state, request).result
    const result = [correctResult, reference.randomResult(random, request), undefined][random(3)]
    return { id: 0, client: 0, key: 'x', ...request, status: 'ok', call: 0, ret: 1, result }
  }
  const states: Json[] = [model.init]
  for (let i = 0; i < 4000; i++) {
    const state = states[random(states.length)] as Json
    const op = operation(state)
    const real = reference.apply(state, op)
    const after = model.step(state, op)
    const withoutResult = model.step(state, { ...op, result: undefined })
    if (withoutResult === undefined) errors.add(`${op.f} is impossible without an answer`)
    if (withoutResult !== undefined && !model.equal(real.state, withoutResult)) errors.add(`${op.f} leads elsewhere`)
    if (
      real.result !== undefined &&
      op.result !== undefined &&
      model.equal(real.result, op.result) !== (after !== undefined)
    )
      errors.add(`${op.f} takes a wrong answer, or refuses a right one`)
    if (after !== undefined && withoutResult !== undefined && !model.equal(after, withoutResult))
      errors.add(`what ${op.f} does depends on its answer`)
    if (model.partition(op) !== 'x') errors.add(`${op.f} has another partition`)
    const changes = (next: Json | undefined): boolean => next !== undefined && !model.equal(next, state)
    if (model.isReadOnly(op) !== model.isReadOnly({ ...op, result: undefined }))
      errors.add(`whether ${op.f} is pure depends on its answer`)
    if (model.isReadOnly(op) && changes(withoutResult)) errors.add(`${op.f} is not pure`)
    const isReadOnly = model.isReadOnlyGivenResult?.(op) ?? model.isReadOnly(op)
    const sets = model.sets?.(op)
    if (isReadOnly && changes(after)) errors.add(`${op.f} is not still`)
    if (model.isReadOnly(op) && !isReadOnly) errors.add(`${op.f} is pure and not still`)
    if (sets !== undefined && after !== undefined && (sets.always || changes(after)) && !model.equal(after, sets.state))
      errors.add(`${op.f} does not set`)
    if (model.total === true && !isReadOnly && (after === undefined || sets?.always === false))
      errors.add(`${op.f} is not total`)
    if (model.cannotSatisfy !== undefined && isReadOnly && op.result !== undefined) {
      // Apply any operations in between, except setters.
      let now: Json | undefined = state
      for (let steps = 0; steps < 4 && now !== undefined; steps++) {
        if (model.cannotSatisfy(state, op) && model.step(now, op) !== undefined) errors.add(`${op.f} is not hopeless`)
        const between = operation(now)
        now = model.sets?.(between) === undefined ? model.step(now, between) : now
      }
    }
    if (after === undefined || states.length >= 40) continue
    const known = states.find(other => model.equal(other, after))
    if (known === undefined) states.push(after)
    else if (model.hash(known) !== model.hash(after)) errors.add('equal states have other hashes')
  }
  return [...errors]
}

describe('models satisfy the Model contract', () => {
  test.each(types)('%s', { tags: 'slow' }, type => {
    for (const init of referenceObjects[type]!.inits) expect(contractErrors(type, createModel(type, init))).toEqual([])
  })

  const mutants: [string, (model: Model) => Partial<Model>, string][] = [
    ['register', () => ({ isReadOnly: () => true }), 'write is not pure'],
    ['register', () => ({ sets: () => ({ state: 1, always: true }) }), 'write does not set'],
    ['cas-register', () => ({ isReadOnlyGivenResult: () => true }), 'cas is not still'],
    ['cas-register', () => ({ total: true }), 'cas is not total'],
    [
      'cas-register',
      model => ({ sets: op => (op.f === 'cas' ? undefined : model.sets?.(op)) }),
      'read is not hopeless',
    ],
    ['counter', () => ({ cannotSatisfy: (state, { result }) => state !== result }), 'read is not hopeless'],
    [
      'counter',
      () => ({ step: (state, { f }) => (f === 'read' ? state : Number(state) + 1) }),
      'read takes a wrong answer, or refuses a right one',
    ],
    ['counter', () => ({ hash: () => Math.floor(random()) }), 'equal states have other hashes'],
    [
      'write-once',
      model => ({ step: (state, op) => (state === null ? model.step(state, op) : undefined) }),
      'propose is impossible without an answer',
    ],
    ['write-once', () => ({ step: (state, { f, arg }) => (f === 'propose' ? arg : state) }), 'propose leads elsewhere'],
  ]
  let draws = 0
  const random = (): number => draws++
  test.each(mutants)('detects a faulty %s', (type, mutate, error) => {
    const model = createModel(type, defaultInit(type))
    expect(contractErrors(type, { ...model, ...mutate(model) })).toContain(error)
  })
})
