import { expect, test } from 'vitest'
import { fileStem, recordingStem } from '#client/storage/document-name.ts'

const startedAtMs = new Date(2030, 0, 31, 23, 30).getTime()

test('names a recording after its class and the local date of its round', () => {
  const info = { viewer: 'student', classTitle: 'Redes: año 2/B', startedAtMs, clusters: [], seats: [] } as const
  expect(recordingStem(info, { round: 3, cluster: 'Heron' })).toBe('redes-año-2-b-2030-01-31-round-3-heron')
})

test('gives a usable name for an empty or a very long title', () => {
  expect(fileStem('../', ['grades'], startedAtMs)).toBe('netsplit-2030-01-31-grades')
  expect(fileStem('分'.repeat(200), [], startedAtMs)).toBe(`${'分'.repeat(32)}-2030-01-31`)
})
