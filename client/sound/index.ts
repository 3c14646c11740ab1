import { signal } from '@preact/signals'
import type { ReadonlySignal } from '@preact/signals'

/**
 * Synthesised sounds, each shorter than 200 ms. They are off by default. A student's page never plays a sound for
 * something that it does not show.
 */
export type SoundName = 'tick' | 'tock' | 'knock' | 'freeze' | 'tear' | 'glass'

const storageKey = 'netsplit-sound'
const isEnabled = signal(loadSoundSetting())
export const soundOn: ReadonlySignal<boolean> = isEnabled
let context: AudioContext | null = null

function loadSoundSetting(): boolean {
  try {
    return typeof localStorage !== 'undefined' && localStorage.getItem(storageKey) === 'on'
  } catch {
    return false
  }
}

/**
 * Toggles sound and saves the setting. Call it from a click, because browsers allow audio only after a user gesture.
 */
export function toggleSound(): void {
  isEnabled.value = !isEnabled.value
  try {
    localStorage.setItem(storageKey, isEnabled.value ? 'on' : 'off')
  } catch {
    /* Without storage the setting lasts until the page closes. */
  }
  if (isEnabled.value) playSound('tick')
}

interface Tone {
  type: OscillatorType
  fromHz: number
  toHz: number
  ms: number
  gain: number
}
interface Noise {
  lowHz: number
  highHz: number
  ms: number
  gain: number
  grains: number
}
const sounds: { readonly [N in SoundName]: readonly (Tone | Noise)[] } = {
  tick: [{ type: 'triangle', fromHz: 1_900, toHz: 1_500, ms: 30, gain: 0.12 }],
  tock: [{ type: 'triangle', fromHz: 760, toHz: 560, ms: 60, gain: 0.16 }],
  knock: [{ type: 'sine', fromHz: 190, toHz: 110, ms: 110, gain: 0.35 }],
  freeze: [{ type: 'sine', fromHz: 880, toHz: 220, ms: 180, gain: 0.14 }],
  tear: [{ lowHz: 900, highHz: 5_200, ms: 190, gain: 0.2, grains: 7 }],
  glass: [
    { lowHz: 3_800, highHz: 9_000, ms: 170, gain: 0.22, grains: 3 },
    { type: 'triangle', fromHz: 3_100, toHz: 2_600, ms: 120, gain: 0.06 },
  ],
}

/** Plays a sound, if sound is on and the browser supports Web Audio. */
export function playSound(name: SoundName): void {
  if (!isEnabled.value || typeof AudioContext === 'undefined') return
  context ??= new AudioContext()
  void context.resume()
  for (const part of sounds[name])
    if ('type' in part) playTone(context, part)
    else playNoise(context, part)
}

function playTone(audio: AudioContext, { type, fromHz, toHz, ms, gain }: Tone): void {
  const source = audio.createOscillator()
  const volume = audio.createGain()
  const from = audio.currentTime
  const to = from + ms / 1_000
  source.type = type
  source.frequency.setValueAtTime(fromHz, from)
  source.frequency.exponentialRampToValueAtTime(toHz, to)
  volume.gain.setValueAtTime(gain, from)
  volume.gain.exponentialRampToValueAtTime(0.001, to)
  source.connect(volume).connect(audio.destination)
  source.start(from)
  source.stop(to)
}

/** Plays band-limited noise in decaying grains, which sounds like paper or glass. */
function playNoise(audio: AudioContext, { lowHz, highHz, ms, gain, grains }: Noise): void {
  const length = Math.ceil((audio.sampleRate * ms) / 1_000)
  const buffer = audio.createBuffer(1, length, audio.sampleRate)
  const samples = buffer.getChannelData(0)
  for (let index = 0; index < length; index += 1)
    samples[index] = (Math.random() * 2 - 1) * (1 - (((index * grains) / length) % 1)) * (1 - index / length)
  const source = audio.createBufferSource()
  const low = audio.createBiquadFilter()
  const high = audio.createBiquadFilter()
  const volume = audio.createGain()
  source.buffer = buffer
  low.type = 'highpass'
  low.frequency.value = lowHz
  high.type = 'lowpass'
  high.frequency.value = highHz
  volume.gain.value = gain
  source.connect(low).connect(high).connect(volume).connect(audio.destination)
  source.start()
}
