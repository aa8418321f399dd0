// Messages of the settings page.
import { defineMessages } from '../frame/language.tsx';

export const messages = defineMessages({
  en: {
    title: 'Settings',
    ocr: 'Second OCR engine',
    ocrHelp:
      'The second engine reads worn typescripts and photocopies better, but takes longer. Its models are downloaded once from Hugging Face. Your documents are not sent anywhere.',
    download: (megabytes: number) => `Download the OCR models (${megabytes} MB)`,
    downloading: (done: number, all: number) => `Downloading the OCR models: ${done} of ${all} MB`,
    installed: 'The OCR models are installed.',
    askOperator: 'The OCR models are not installed. Ask the person who runs this server to download them.',
    failed: 'The download failed.',
  },
  da: {
    title: 'Indstillinger',
    ocr: 'Ekstra OCR-motor',
    ocrHelp:
      'Den ekstra motor læser slidt maskinskrift og fotokopier bedre, men bruger længere tid. Dens modeller hentes én gang fra Hugging Face. Dine dokumenter sendes ingen steder hen.',
    download: (megabytes: number) => `Hent OCR-modellerne (${megabytes} MB)`,
    downloading: (done: number, all: number) => `Henter OCR-modellerne: ${done} af ${all} MB`,
    installed: 'OCR-modellerne er installeret.',
    askOperator: 'OCR-modellerne er ikke installeret. Bed den, der driver serveren, om at hente dem.',
    failed: 'Modellerne kunne ikke hentes.',
  },
});
