import { describe, expect, test } from 'vitest'
import type { Operation } from '#shared/consistency/history.ts'
import type { Model, ModelKind } from '#shared/consistency/model.ts'
import { models } from '#shared/consistency/models/index.ts'
import type { Json } from '#shared/util/json.ts'
import { createRandom, referenceObjects } from './random.ts'

// An unordered queue's results are not determined by its state, so `collections.test.ts` tests it instead.
const types = Object.keys(models).filter(type => type !== 'unordered-queue')
const kindOf = (type: string): ModelKind => {
  const kind = models[type]
  if (kind === undefined) throw new Error(`no model ${type}`)
  return kind
}
const frozen = (value: Json): Json => (Array.isArray(value) ? Object.freeze([...value]) : value)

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
    const correctResult = reference.apply(state, request)?.result
    const result = [correctResult, reference.randomResult(random, request), undefined][random(3)]
    return { id: 0, client: 0, key: 'x', ...request, status: 'ok', call: 0, ret: 1, result }
  }
  const states: Json[] = [frozen(model.init)]
  for (let i = 0; i < 4000; i++) {
    const state = states[random(states.length)] as Json
    const op = operation(state)
    const real = reference.apply(state, op)
    const after = model.step(state, op)
    const withoutResult = model.step(state, { ...op, result: undefined })
    if ((real === null) !== (withoutResult === undefined))
      errors.add(`${op.f} happens where it cannot, or the other way round`)
    if (real !== null && withoutResult !== undefined && !model.equal(real.state, withoutResult))
      errors.add(`${op.f} leads elsewhere`)
    if (
      real?.result !== undefined &&
      op.result !== undefined &&
      model.equal(real.result, op.result) !== (after !== undefined)
    )
      errors.add(`${op.f} takes a wrong answer, or refuses a right one`)
    if (after !== undefined && withoutResult !== undefined && !model.equal(after, withoutResult))
      errors.add(`what ${op.f} does depends on its answer`)
    if (model.describe(op) === '' || model.partition(op) !== 'x')
      errors.add(`${op.f} has no name, or another partition`)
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
    if (known === undefined) states.push(frozen(after))
    else if (model.hash(known) !== model.hash(after)) errors.add('equal states have other hashes')
  }
  return [...errors]
}

describe('models satisfy the Model contract', () => {
  test.each(types)('%s', { tags: 'slow' }, type => {
    const kind = kindOf(type)
    for (const init of referenceObjects[type]?.inits ?? []) {
      expect(kind.validateInit(init)).toBeNull()
      expect(contractErrors(type, kind.create(init))).toEqual([])
    }
    expect(kind.validateInit(kind.defaultInit)).toBeNull()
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
    ['kv', () => ({ cannotSatisfy: (state, { result }) => state !== result }), 'get is not hopeless'],
    [
      'counter',
      () => ({ step: (state, { f }) => (f === 'read' ? state : Number(state) + 1) }),
      'read takes a wrong answer, or refuses a right one',
    ],
    ['counter', () => ({ hash: () => Math.floor(random()) }), 'equal states have other hashes'],
    [
      'mutex',
      () => ({ step: (_, { f }) => f === 'acquire' }),
      'acquire happens where it cannot, or the other way round',
    ],
    [
      'queue',
      () => ({ step: (state, { f, arg }) => (f === 'enqueue' ? [arg, ...(state as readonly Json[])] : state) }),
      'enqueue leads elsewhere',
    ],
  ]
  let draws = 0
  const random = (): number => draws++
  test.each(mutants)('detects a faulty %s', (type, mutate, error) => {
    const model = kindOf(type).create(kindOf(type).defaultInit)
    expect(contractErrors(type, { ...model, ...mutate(model) })).toContain(error)
  })
})

describe('model validation says what was expected', () => {
  const request = (
    f: string,
    arg: Json,
    result?: Json,
    key: string | null = null,
  ): Parameters<ModelKind['validate']>[0] => ({ f, arg, result, status: 'ok', key })
  test.each([
    ['register', request('get', null), 'f must be "read" or "write"'],
    ['register', request('read', 1), 'a read takes no arg'],
    ['cas-register', request('swap', 1), 'f must be "read", "write" or "cas"'],
    ['cas-register', request('cas', [1]), 'the arg of a cas must be [from, to]'],
    [
      'cas-register',
      request('cas', [1, 2], 'ok'),
      'the result of a cas must be true (done) or false (refused), or left out',
    ],
    ['kv', request('read', null), 'f must be "get", "put" or "append"'],
    ['kv', request('get', null), 'get needs a key'],
    ['kv', request('get', null, 3, 'x'), 'the result of get must be a string, or left out'],
    ['kv', request('append', 3, undefined, 'x'), 'the arg of append must be a string'],
    ['mutex', request('lock', null), 'f must be "acquire" or "release"'],
    ['mutex', request('acquire', null, false), 'acquire returns nothing: leave result out'],
    ['counter', request('add', 1), 'f must be "increment", "decrement" or "read"'],
    ['counter', request('increment', 1.5), 'the arg of increment must be a whole number, or left out for 1'],
    ['counter', request('increment', 1, '3'), 'the result of increment must be the new value, or left out'],
    ['counter', request('read', null, '3'), 'the result of a read must be a whole number, or left out'],
    ['owned-mutex', request('acquire', [1]), 'the arg of acquire must be the owner, a number or a string, or left out'],
    ['set', request('remove', 1), 'f must be "add" or "read"'],
    ['set', request('read', null, 1), 'the result of a read must be an array of all elements, or left out'],
    ['queue', request('pop', null), 'f must be "enqueue" or "dequeue"'],
    ['queue', request('enqueue', null), 'enqueue needs an arg: a value, not null, which stands for an empty queue'],
    ['queue', request('dequeue', 1), 'dequeue takes no arg'],
  ])('%s: %o', (type, operation, errorText) => expect(kindOf(type).validate(operation)).toBe(errorText))

  test.each([
    ['kv', null, 'init must be a string, which every key holds at the start'],
    ['mutex', 0, 'init must be true (locked) or false (free)'],
    ['counter', '0', 'init must be a whole number'],
    ['queue', [null], 'init must be an array of values, none of them null: the initial contents'],
  ])('initial state of a %s: %o', (type, init, errorText) => expect(kindOf(type).validateInit(init)).toBe(errorText))

  test('accepts valid operations', () => {
    const valid: [string, ReturnType<typeof request>][] = [
      ['register', request('write', 3, null)],
      ['register', request('read', null, 3)],
      ['cas-register', request('cas', [1, null], false)],
      ['kv', request('append', 'a', undefined, 'x')],
      ['mutex', request('release', null)],
      ['counter', request('decrement', null)],
      ['counter', request('increment', 1, 7)],
      ['counter', request('read', null, -1)],
      ['queue', request('dequeue', null, null)],
    ]
    expect(valid.map(([type, operation]) => kindOf(type).validate(operation))).toEqual(valid.map(() => null))
  })
})
