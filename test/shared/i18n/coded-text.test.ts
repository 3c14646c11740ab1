import { describe, expect, test } from 'vitest'
import { formatCodedText, toCodedText, toPseudoLanguage } from '#shared/i18n/coded-text.ts'

type Values = { name: string; node?: string; unused?: number }

const en = { ack: 'ack', lost: ({ name }: Values) => `The ${name} was lost` }
const es = { ack: 'acuse', lost: ({ name, node }: Values) => `Se perdió el ${name} de ${node}` }
const t = toPseudoLanguage('t', [en, es]) as typeof en
const coded = toCodedText({ title: `${t.lost({ name: t.ack, node: 'A', unused: 1 })}.`, id: 'x' })
const format = (catalogue: object) => formatCodedText(coded, { t: catalogue }, field => `no ${field}`)

describe('coded text', () => {
  test('holds the keys, and the arguments that any language reads', () => {
    const values = { name: { $text: [{ key: 't.ack' }] }, node: 'A' }
    expect(coded).toEqual({ title: { $text: [{ key: 't.lost', values }, '.'] }, id: 'x' })
  })

  test('is formatted in the language of its reader', () => {
    expect(format(es)).toEqual({ title: 'Se perdió el acuse de A.', id: 'x' })
  })

  test.each([
    ['lacks a nested message', { lost: en.lost }],
    ['needs another argument', { ...en, lost: ({ unused }: Values) => `${unused} were lost` }],
  ])('is replaced whole if a later version %s', (_, catalogue) => {
    expect(format(catalogue)).toEqual({ title: 'no title', id: 'x' })
  })
})
