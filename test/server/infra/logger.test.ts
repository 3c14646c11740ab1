import { describe, expect, test } from 'vitest'
import { newSeatToken, newSecret } from '#server/infra/secrets.ts'
import { createLogger, formatForTerminal } from '#server/infra/logger.ts'
import type { LogFields } from '#server/infra/logger.ts'

const captureLog = (write: (logger: ReturnType<typeof createLogger>) => void, level = 'info'): string => {
  let lines = ''
  write(
    createLogger(line => {
      lines += line
    }, level),
  )
  return lines
}

describe('the logger', () => {
  test('writes JSON with the time and fields, and drops messages below the level', () => {
    const lines = captureLog(logger => {
      logger.debug({}, 'Small talk.')
      logger.warn({ class: 'ABC234', cluster: 1, seat: 2 }, 'A seat is empty.')
    })
    expect(JSON.parse(lines)).toEqual({
      level: 'warn',
      time: expect.stringMatching(/^\d{4}-.+Z$/),
      class: 'ABC234',
      cluster: 1,
      seat: 2,
      msg: 'A seat is empty.',
    })
  })

  test('redacts keys, tokens, recording ids and passwords wherever they appear', () => {
    const secret = newSecret()
    const { token } = newSeatToken()
    const password = 'hunter2'
    const error = Object.assign(new Error(`There is a recording ${secret} already`), {
      body: { name: 'Ada' },
      cause: token,
    })
    const careless = { secret: 'plain', student: { name: 'Ada', token: 'plain' }, err: error } as LogFields
    const lines = captureLog(logger => {
      logger.error(careless, `Asked with ${token} at postgres://me:${password}@db/netsplit`)
      logger.error({ err: `two lines:\n${secret}\t${secret}` }, `and\n${secret}`)
      logger.error({ err: `GET /replay/${secret}?token=${token}` }, secret)
    })
    for (const hidden of [secret, token.slice(-24), password, 'Ada', 'plain']) expect(lines).not.toContain(hidden)
    expect(lines).toContain('There is a recording [hidden] already')
  })

  test("formats a line for a terminal, with the error's stack below it", () => {
    const line = captureLog(logger => logger.error({ class: 'ABC234', seat: 2, err: new Error('no') }, 'It failed.'))
    expect(formatForTerminal(line)).toMatch(
      /^\d\d:\d\d:\d\d error class ABC234, seat 2: It failed\.\nError: no\n {4}at /,
    )
  })
})
