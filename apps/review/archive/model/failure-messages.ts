// Why a request to the language model failed, and what the user can do about it.
import { defineMessages } from '#apps/review/frame/language.tsx';

export const failureMessages = defineMessages({
  en: {
    retry: 'Retry',
    details: 'Technical details',
    causes: {
      key: 'The provider did not accept the API key. Check that you copied all of it, and that it is from this provider.',
      'key-variable':
        'The provider did not accept the API key. Correct it in MINUTEBOOK_MODEL_KEY, and start minutebook again.',
      reasoning:
        'The model used up its output limit on reasoning. Choose one that reasons less, or start minutebook with a higher limit, as the technical details show.',
      credit:
        'Your account with the provider has no credit left, or has reached its spending limit. Add credit or raise the limit on the provider’s website.',
      workspace: 'Anthropic needs an API key that belongs to one workspace. Create such a key in the Claude Console.',
      firewall: 'A firewall or proxy blocked the request. Ask your IT department to allow this address.',
      certificate:
        'The certificate is not trusted. Your workplace may inspect internet traffic. Show the technical details to your IT department.',
      overloaded: 'The provider is overloaded, or is still loading the model. Try again later.',
      quota:
        'The provider takes no more requests from you for now. Wait a minute, or until tomorrow if the limit is a daily one.',
      'not-found': 'The provider does not know this model. Check its name and the address.',
      unreachable:
        'Nothing answers at this address. Check the address and your network, or start the program that runs the model.',
      timeout: 'The model did not answer in time. It may be busy, or too large for the computer that runs it.',
      'too-long':
        'The model cannot read this much text at once. Choose another one, or set its context length to 32,000 tokens.',
      refused: 'The provider’s content filter refused the request.',
      unusable: 'The model answered, but not in a form that can be used. Choose a larger model.',
      provider: 'The provider reported an error. If it happens again, check the address or choose another model.',
    },
  },
  da: {
    retry: 'Prøv igen',
    details: 'Tekniske detaljer',
    causes: {
      key: 'Udbyderen godtog ikke API-nøglen. Kontrollér, at du har kopieret hele nøglen, og at den er fra denne udbyder.',
      'key-variable': 'Udbyderen godtog ikke API-nøglen. Ret den i MINUTEBOOK_MODEL_KEY, og start minutebook igen.',
      reasoning:
        'Modellen brugte hele sin svargrænse på at ræsonnere. Vælg en, der ræsonnerer mindre, eller start minutebook med en højere grænse, som de tekniske detaljer viser.',
      credit:
        'Der er ikke flere penge på din konto hos udbyderen, eller forbrugsgrænsen er nået. Sæt flere ind, eller hæv grænsen på udbyderens hjemmeside.',
      workspace: 'Anthropic kræver en API-nøgle, der hører til ét workspace. Opret sådan en nøgle i Claude Console.',
      firewall: 'En firewall eller proxy blokerede forespørgslen. Bed din it-afdeling om at tillade adressen.',
      certificate:
        'Certifikatet er ikke godkendt. Din arbejdsplads kontrollerer måske internettrafikken. Vis de tekniske detaljer til din it-afdeling.',
      overloaded: 'Udbyderen er overbelastet eller er stadig ved at indlæse modellen. Prøv igen senere.',
      quota:
        'Udbyderen tager ikke imod flere forespørgsler fra dig lige nu. Vent et minut, eller til i morgen, hvis grænsen gælder pr. dag.',
      'not-found': 'Udbyderen kender ikke denne model. Kontrollér navnet og adressen.',
      unreachable:
        'Der kommer intet svar fra adressen. Kontrollér adressen og dit netværk, eller start det program, der kører modellen.',
      timeout: 'Modellen svarede ikke i tide. Den kan være optaget eller for stor til den computer, der kører den.',
      'too-long':
        'Modellen kan ikke læse så meget tekst på én gang. Vælg en anden, eller sæt dens kontekstlængde til 32.000 tokens.',
      refused: 'Udbyderens indholdsfilter afviste forespørgslen.',
      unusable: 'Modellen svarede, men ikke i en form, der kan bruges. Vælg en større model.',
      provider: 'Udbyderen meldte en fejl. Hvis det sker igen, så kontrollér adressen, eller vælg en anden model.',
    },
  },
});
