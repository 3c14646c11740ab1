import type { english } from '../vote.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  result: 'Lo que piensa la clase',
  first: 'Primera votación',
  second: 'Tras hablarlo',
  right: 'Respuesta correcta',
  why: 'Por qué',
  own: 'tu respuesta',
  percent: percent => `${percent}\u00a0%`,
  sure: percent => `${percent}% de seguridad`,
  advice: {
    show: percent => `Acierta el ${percent}%. Muestra la respuesta.`,
    talk: percent => `Acierta el ${percent}%. Que lo hablen con quien tienen al lado, y que voten otra vez.`,
    explain: percent => `Acierta el ${percent}%. Explícalo otra vez.`,
    unmarked: 'Marca la respuesta correcta para recibir un consejo.',
  },
  sees: {
    nothing: 'Solo tú ves esto.',
    votes: 'La clase ve los votos.',
    answer: 'La clase ve los votos y la respuesta correcta.',
  },
  none: 'Ninguna',
  stop: 'Cerrar la votación',
  again: 'Hablar y votar otra vez',
  more: 'Más opciones',
  debrief: 'Mostrar la respuesta',
  unmarked: 'Marca antes la respuesta correcta.',
  key: 'Preguntar',
  voteButton: 'Votación',
  kinds: { label: 'Qué preguntar', one: 'Una pregunta', survey: 'Antes y después' },
}
