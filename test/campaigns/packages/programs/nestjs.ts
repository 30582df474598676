import 'reflect-metadata';
import { Controller, Get, Injectable, Module, Param } from '@nestjs/common';
import { NestFactory } from '@nestjs/core';

@Injectable()
class EchoService {
  echo(text: string) {
    return text;
  }
}

@Controller()
class EchoController {
  constructor(private readonly service: EchoService) {}

  @Get(':text')
  get(@Param('text') text: string) {
    return this.service.echo(text);
  }
}

@Module({ controllers: [EchoController], providers: [EchoService] })
class AppModule {}

const app = await NestFactory.create(AppModule);
await app.listen(3000);
