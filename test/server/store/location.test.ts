import { describe, expect, test } from 'vitest'
import { describeLocation, describeVolatileMount } from '#server/store/location.ts'

describe('describeLocation', () => {
  test.each([
    ['postgres://ada:secret@db.example:5433/school', 'the PostgreSQL database school on db.example:5433'],
    ['postgresql://ada@/school?host=/run/pg&password=secret', 'the PostgreSQL database school on /run/pg'],
    ['postgres://ada:sec/ret@db.example/school', 'the PostgreSQL database of DATABASE_URL'],
  ])('names %s without the password', (databaseUrl, expected) => {
    expect(describeLocation({ folder: '', databaseUrl })).toBe(expected)
  })
})

describe('describeVolatileMount', () => {
  const container = '1 0 0:1 / / rw - overlay overlay rw\n'
  const volume = (name: string): string =>
    `${container}2 1 8:1 /var/lib/docker/volumes/${name}/_data /data rw - ext4 /dev/sda1 rw\n`

  test.each([
    ['the layer of a container', '/data', container, /container/],
    ['an anonymous volume', '/data', volume('0a'.repeat(32)), /container/],
    ['a folder beside the volume', '/database', volume('netsplit'), /container/],
    ['memory', '/data/a', `${container}2 1 0:2 / /data rw - tmpfs tmpfs rw\n`, /memory/],
  ])('warns about %s', (_, path, mountInfo, warning) => {
    expect(describeVolatileMount(path, mountInfo)).toMatch(warning)
  })

  test('accepts a named volume and an ordinary disk', () => {
    expect(describeVolatileMount('/data', volume('netsplit'))).toBeNull()
    expect(describeVolatileMount('/data', '1 0 8:1 / / rw - ext4 /dev/sda1 rw\n')).toBeNull()
  })
})
