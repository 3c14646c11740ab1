import { expect, test } from 'vitest'
import { extractPartialCode, findDroppedChars, parseClassCode } from '#shared/classroom/class-code.ts'

test.each([
  'ＨＴ５ＭＱＭ',
  'ｈｔ５\u3000ｍｑｍ',
  'ht5–mqm',
  'ht5ーmqm',
  'HT٥MQM',
  'HT۵MQM',
  'HT५MQM',
  '\u200eHT5\u00a0MQM\u200f',
])('normalises %s to HT5MQM', typed =>
  expect([parseClassCode(typed), extractPartialCode(typed), findDroppedChars(typed)]).toEqual([
    'HT5MQM',
    'HT5MQM',
    null,
  ]),
)

test('parses the digits of every numbering system that Intl supports', () => {
  const written = Intl.supportedValuesOf('numberingSystem')
    .map(numberingSystem => (234_789).toLocaleString('en', { numberingSystem, useGrouping: false }))
    .filter(digits => /^\p{Nd}+$/u.test(digits))
  expect(written.length).toBeGreaterThan(50)
  expect(written.filter(digits => parseClassCode(digits) !== '234789')).toEqual([])
})

test.each([
  'http://10.20.3.4:2567/?code=HT5MQM',
  'school.example/netsplit/ht5mqm/',
  'school.example/#HT5MQM',
  'https://school.example/HT5MQM?lang=es',
])('extracts the code from the URL %s', pasted =>
  expect([extractPartialCode(pasted), findDroppedChars(pasted)]).toEqual(['HT5MQM', null]),
)

test.each([
  ['НТ5', '5', 'otherScript', 'НТ'],
  ['aß', 'A', 'otherScript', 'ß'],
  ['a０l', 'A', 'lookAlike', '0L'],
])('cleans %s to %s and reports the dropped characters', (typed, code, reason, chars) =>
  expect([extractPartialCode(typed), findDroppedChars(typed)]).toEqual([code, { reason, chars }]),
)
