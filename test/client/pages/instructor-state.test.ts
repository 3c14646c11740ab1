import { beforeEach, describe, expect, onTestFinished, test, vi } from 'vitest'
import { takeUrlCredential } from '#client/storage/url-credential.ts'
import { findSavedClass, saveClass } from '#client/storage/saved-classes.ts'
import {
  enterClass,
  currentClass,
  restoreEarlierSecret,
  takeClassFromUrl,
} from '#client/pages/instructor/state/class-secret.ts'
import { InstructorSession } from '#client/pages/instructor/state/session.ts'
import { errorResponse, stubApi, stubPage } from '../fake-browser.ts'
import { stubRoom } from '../room/fake-room.ts'

const code = 'ABC234'

beforeEach(() => void stubPage(`/instructor#${code}.from-link`))

describe("a class's secret", () => {
  test('moves from the URL to storage', () => {
    expect(takeClassFromUrl()).toEqual({ code, secret: 'from-link' })
    expect([findSavedClass(code)?.secret, takeUrlCredential()]).toEqual(['from-link', ''])
  })

  test('in a link is used, but does not replace the stored one', () => {
    saveClass({ code, secret: 'stored', title: '' })
    expect([takeClassFromUrl()?.secret, findSavedClass(code)?.secret]).toEqual(['from-link', 'stored'])
  })

  test('survives a reload without storage, and without being in the URL', () => {
    vi.stubGlobal('localStorage', undefined)
    onTestFinished(() => void (currentClass.value = null))
    enterClass(code, 'new')
    expect([location.hash, takeClassFromUrl()]).toEqual([`#${code}`, { code, secret: 'new' }])
  })

  test('goes back to the earlier one that the server accepts', async () => {
    for (const secret of ['first', 'second', 'third']) saveClass({ code, secret, title: 'Day 1' })
    stubApi(({ key }) => (key === 'first' ? {} : errorResponse(403)))
    expect(await restoreEarlierSecret(code)).toBe(true)
    expect(findSavedClass(code)).toMatchObject({ secret: 'first', title: 'Day 1' })
  })
})

describe("an instructor's session", () => {
  beforeEach(() => {
    vi.useFakeTimers()
    return () => vi.useRealTimers()
  })

  async function open() {
    const room = stubRoom()
    const session = new InstructorSession(code, 'from-link')
    onTestFinished(() => session.close())
    await vi.advanceTimersByTimeAsync(0)
    return { room, session }
  }

  test.each([
    ["the primary instructor's", { coInstructor: 'co', projector: 'projector' }, 'from-link'],
    ["a co-instructor's", null, 'stored'],
  ])('replaces the stored secret only if its own is the primary one: %s', async (_whose, links, secret) => {
    saveClass({ code, secret: 'stored', title: '' })
    const { room } = await open()
    room.events?.message('instructorWelcome', { nextSeq: 1, title: 'Day 1', links })
    expect(findSavedClass(code)?.secret).toBe(secret)
  })

  test('requests a snapshot for facts of an unknown round, at most once a second', async () => {
    const { room } = await open()
    const resyncCounts = [0, 999, 1].map(afterMs => {
      vi.advanceTimersByTime(afterMs)
      room.events?.message('facts', { cluster: 0, nowMs: 0, facts: [], badges: {} })
      return room.sentOfType('resync').length
    })
    expect(resyncCounts).toEqual([1, 1, 2])
  })

  test("follows the server's clock", async () => {
    const { room, session } = await open()
    room.events?.message('session', { nowMs: 5_000, running: null })
    vi.advanceTimersByTime(1_000)
    expect(session.serverMs()).toBe(6_000)
  })

  test('shows each notice for its full time', async () => {
    const { session } = await open()
    session.showNotice('First')
    vi.advanceTimersByTime(5_000)
    session.showNotice('Second')
    const notices = [5_999, 1].map(afterMs => {
      vi.advanceTimersByTime(afterMs)
      return session.notice.value
    })
    expect(notices).toEqual(['Second', null])
  })
})
