import type { english } from '../survey.ts'
import type { Translation } from '../language.ts'

export const texts: Translation<typeof english> = {
  close: 'Cerrar',
  times: { before: 'Antes del curso', after: 'Después del curso' },
  student: {
    title: count => `${count} preguntas`,
    private: 'Sin nombre y sin calificación: el docente solo ve totales de toda la clase. Tómate tu tiempo.',
    place: (n, count) => `Pregunta ${n} de ${count}`,
    unknown: 'No lo sé.',
    back: 'Atrás',
    next: 'Siguiente',
    choose: 'Elige antes una respuesta.',
    later: 'Más tarde',
    ready: 'Has respondido a todas. Después de enviarlas no podrás cambiarlas.',
    send: 'Enviar mis respuestas',
    sending: 'Tus respuestas están en camino.',
    counted: 'Gracias. Tus respuestas ya cuentan.',
    solution: 'Verás las respuestas correctas al final del curso.',
    solved: 'Las respuestas correctas',
  },
  instructor: {
    description:
      'Las mismas ocho preguntas al principio y al final del curso, sin nombres. Cada cual responde a su ritmo, entre rondas o en casa, mientras las dejes abiertas.',
    notBegun: 'Sin empezar.',
    open: answered => `Abiertas. Respuestas hasta ahora: ${answered}.`,
    closed: answered => `Cerradas. Respuestas: ${answered}.`,
    tooFew: min => `Los totales se muestran al cerrar, con ${min} respuestas o más.`,
    start: 'Abrir',
    reopen: 'Abrir otra vez',
    end: 'Cerrarlas',
    sure: {
      before: '¿Cerrarlas y ver los totales?',
      after: '¿Cerrarlas para siempre y mostrar a la clase las respuestas correctas?',
    },
    yes: 'Sí, cerrarlas',
    no: 'Dejarlas abiertas',
    results: 'Ver los resultados',
  },
  results: {
    start: 'Se abren y se cierran en la vista del docente: Preguntar, y luego Antes y después.',
    before: 'Antes',
    after: 'Después',
    right: percent => `${percent}% de aciertos`,
    gain: 'Ganancia',
    gainDescription:
      'La parte que la clase ha aprendido de lo que quedaba por aprender: (después − antes) / (1 − antes).',
    bands: 'Hake (1998) llama baja a una ganancia menor de 0,3, y alta a una desde 0,7.',
    noGain: 'Antes ya eran correctas todas las respuestas, así que no había nada que ganar.',
    notYet: 'Hacen falta los totales de las dos veces.',
    others: (before, after) =>
      `Antes respondieron ${before} estudiantes, y después ${after}. Se comparan proporciones. Parte de un cambio puede deberse a quién participó.`,
    misconceptions: 'Ideas erróneas',
    idea: 'Idea errónea, y la respuesta que la muestra',
    fate: 'Qué fue de ella',
    fates: { stayed: 'Sigue', came: 'Apareció', shrank: 'Bajó', went: 'Se fue', rare: 'Rara' },
    fateDescription: oneIn =>
      `Una clase tiene una idea errónea cuando la elige más de 1 de cada ${oneIn}. «Bajó»: aún la tiene, con la mitad de la proporción o menos.`,
    card: 'Tarjeta que la trata',
    share: (count, of) => `${count} de ${of}`,
    percent: percent => `${percent}\u00a0%`,
    hidden: 'no se muestra',
    questions: 'Respuestas correctas',
    question: 'Pregunta, y su respuesta correcta',
    unknown: count => `«No lo sé»: ${count}`,
  },
}
