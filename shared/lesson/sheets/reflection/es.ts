import { formatSecondsWithUnit } from '../../../i18n/format.ts'
import type { ReflectionText } from './en.ts'

export const text: ReflectionText = {
  task: 'Elige una pregunta. Respóndela con un ejemplo de tu ronda o de tu propio trabajo, en 50 a 150 palabras.',
  prefillDescription:
    'De tu ronda toma el peor momento: la violación de un invariante, o un cliente que agotó su tiempo de espera.',
  rubric: {
    minimum: 'Una respuesta con un motivo.',
    target: 'Un ejemplo concreto, y lo que cuesta la decisión.',
    excellent: 'Dice qué cambiaría la respuesta.',
  },
  criteria: {
    question: ({ isMet }) => (isMet ? 'hay una pregunta elegida' : 'falta elegir la pregunta'),
    words: ({ actual, required, isMet }) =>
      isMet
        ? `${actual} palabras`
        : actual < required
          ? `${actual} de al menos ${required} palabras`
          : `${actual} palabras: ${actual - required} de más`,
  },
  example: {
    question: 'order',
    text: 'Nuestra tienda enviaba «pagado» y «enviado» desde dos servicios. El programa de correo los tomaba según llegaban, y algunos compradores leían primero «enviado». Nunca pasó en las pruebas, donde los dos corrían en una sola máquina. Yo daría a cada mensaje el número del último paso del pedido, y retendría un mensaje hasta que llegue el paso anterior.',
  },
  questions: {
    weaken:
      'Una función nueva se lanza en todo el mundo: ¿qué relajas primero, la consistencia, la disponibilidad o la latencia?',
    notice: 'Empieza una partición y no salta ninguna alerta: ¿cómo podrías notarlo antes que los clientes?',
    'old-value': '¿Dónde no hace daño un valor obsoleto, y dónde es peligroso?',
    order: '¿Dónde necesitó tu programa un orden que nada garantizaba?',
    measure: 'Mañana arranca un nuevo servicio replicado: ¿qué mides primero?',
  },
  question: 'Tu pregunta',
  text: 'Tu respuesta',
  textHint: '¿Qué pasó, por qué, y qué harías tú?',
  moment: 'El peor momento',
  violation: 'Se violó un invariante:',
  left: node => `Un cliente agotó su tiempo de espera en ${node}.`,
  was: {
    running: node => `Lo último que ${node} había oído de los demás:`,
    paused: node => `${node} estaba en pausa. Lo último que había oído de los demás:`,
    crashed: node => `${node} estaba caído. Lo último que había oído de los demás:`,
  },
  ago: ms => (ms === null ? 'nada aún' : `hace ${formatSecondsWithUnit(ms, 'running', ',')}`),
}
