import { language } from './language.ts'
import type { Translation } from './language.ts'

/** Text of `/preflight`, which tests whether the game works on a laptop and advises what to do if not. */
export const english = {
  pageTitle: 'Test this laptop, Netsplit',
  title: 'Does the game work here?',
  lead: 'This page joins as a student does, and tests the connection, the graphics and the clock of this laptop. Keep it in front until it is done.',
  left: (seconds: string): string => `${seconds} s left`,
  overall: {
    good: 'This laptop is ready.',
    fair: 'The game works here, but not at its best.',
    untested: 'Not everything could be tested.',
    bad: 'The game does not work here yet.',
  },
  parts: { line: 'Connection', join: 'Joining', picture: 'Graphics', clock: 'Clock' },
  verdicts: {
    measuring: 'testing',
    good: 'good',
    fair: 'could be better',
    untested: 'not tested',
    bad: 'does not work',
  },
  again: 'Test again',
  start: 'To the start page',
  sample: 'A piece of the game, drawn to see how fast this laptop is.',
  copy: 'Copy the result',
  report: 'The result as text, for whoever helps you',
  reportTitle: 'Netsplit, test of a laptop',
  browser: 'Browser',
  join: {
    joining: 'This page joins as a student does.',
    good: 'This browser can join a class.',
    failed: 'The game fails in this browser.',
    proxy: 'A proxy keeps this laptop from joining.',
    noConnection: 'Joining needs the connection.',
    late: 'The test was over before this page had joined. Test again.',
    unreachable: 'The server can be reached, but joining fails.',
    unreachedAdvice: 'Test again. If it fails again, send this result to whoever runs the server.',
    storageUnavailable: 'This browser can join, but it cannot store data: a closed tab loses its seat or its class.',
    storageAdvice: 'Allow this site to keep data, or bookmark your page after you have joined.',
  },
  line: {
    opening: 'The connection is being opened.',
    metrics: (median: string, worst: string): string => `${median} ms round trip, ${worst} ms at worst`,
    silent: 'The server does not answer.',
    silentAdvice: (hostname: string): string =>
      `Check that this laptop is on the right network and has no VPN on. If it is, ask your instructor whether the server runs at ${hostname}.`,
    shut: 'Pages arrive, but this network blocks the WebSocket connection that the game needs.',
    blockedAdvice: (hostname: string): string =>
      `Ask your network's administrator to allow WebSocket connections to ${hostname}. If this laptop uses a VPN, switch it off first.`,
    dropped: (seconds: string): string => `The connection opened, and was closed after ${seconds} s.`,
    droppedAdvice: (hostname: string): string =>
      `Ask your network's administrator to let WebSocket connections to ${hostname} stay open for two hours.`,
    tryingAgain: (seconds: string): string =>
      `The connection was closed after ${seconds} s. It is being opened once more.`,
    back: (seconds: string): string =>
      `The connection was lost once, after ${seconds} s, and came back: the server restarted, or the network was away for a moment.`,
    reconnectedAdvice: 'The game comes back by itself after this. If it happens again and again, tell your instructor.',
    mute: 'The connection opened, but nothing comes back through it.',
    muteAdvice: (hostname: string): string =>
      `Ask your network's administrator to let the messages of WebSocket connections to ${hostname} through, not only the handshake.`,
    busy: 'Too many laptops are being tested at this moment.',
    busyAdvice: 'Wait a minute, then test again.',
    stalls: (seconds: string): string => `Responses stalled for up to ${seconds} s.`,
    slow: 'The network is slow.',
    slowNetworkAdvice:
      "Sit nearer to the wireless access point, or use a cable. If others see this too, tell your network's administrator.",
    open: 'The connection is open. Does it stay open?',
    good: 'The connection opened and stayed open.',
  },
  picture: {
    loading: 'The picture is being loaded.',
    counting: 'The picture moves. Its frames are being counted.',
    metrics: (frames: string, how: string): string => `${frames} frames a second, ${how}`,
    how: { webgl: 'by the graphics card (WebGL)', canvas: 'without the graphics card (Canvas)' },
    failed: 'The picture of the game cannot be drawn.',
    failedAdvice: 'Use a current Chrome, Edge, Firefox or Safari. If this is one, reload the page.',
    late: 'The picture was still being loaded when the test ended.',
    lateAdvice: 'Test again. If it takes as long, the network is slow.',
    slow: 'The animation stutters.',
    slowAdvice: 'Close other programs and tabs, and plug the laptop in. Everything can still be played.',
    good: 'The animation is smooth.',
  },
  clock: {
    watching: 'The clock is being watched.',
    metrics: (seconds: string): string => `${seconds} s from the server's clock`,
    unknown: "not compared with the server's clock",
    away: 'This page was not in front all the time, so some of this may be wrong.',
    awayAdvice: 'Test again, and keep this page in front.',
    heldUp: (seconds: string): string => `The browser stalled this page for ${seconds} s.`,
    heldUpAdvice: 'Close other programs and tabs, plug the laptop in, and switch its energy saver off.',
    jumped: (seconds: string): string => `The clock jumped by ${seconds} s, or the laptop slept.`,
    jumpedAdvice: 'Keep the laptop open and plugged in during class.',
    wrong: 'The clock of this laptop is wrong.',
    wrongAdvice: 'Let the laptop set its clock automatically, in its settings. The game works all the same.',
    good: 'The clock is right and runs evenly.',
  },
}

export const texts: Translation<typeof english> =
  language === 'en' ? english : (await import('./es/preflight.ts')).texts
